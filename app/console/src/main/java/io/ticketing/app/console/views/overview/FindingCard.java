package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.CopyLabel;
import io.ticketing.app.console.kit.DrawingPane;
import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.ThemeColours;
import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.console.pages.names.ContactPane;
import io.ticketing.app.console.views.overview.answers.ExpectedDialog;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.observer.ClientAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * Shows one finding with its advice, its chart, whom to contact, and buttons. The same controls are reused while the
 * finding changes.
 */
final class FindingCard extends Card {
    /** The fraction of the card's width that the chart takes. */
    private static final double CHART_SHARE = 0.28;

    /**
     * When the user goes back in time to a finding that has ended, the console shows the moment this long before its
     * end. The finding is then still active despite clock rounding.
     */
    private static final long BEFORE_END_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Texts texts = Texts.forPackageOf(FindingCard.class);
    private final OverviewRoutes routes;
    private final FindingText text = new FindingText();
    private final StableHeightLabel advice = new StableHeightLabel("finding-advice");
    private final ContactPane contact;
    private final CopyLabel clients = new CopyLabel(texts.text("clients.copy"), "finding-clients", Labels.CUT_AT_END);
    private final Button step = button("finding-step", this::takeStep);
    private final Button back = button("finding-back", this::goBack);
    private final Button keys = button("finding-keys", this::showKeys);
    private final Button thresholds;
    private final Button acknowledge = button("finding-acknowledge", this::toggleAcknowledged);
    private final Button expected = button("finding-expected", this::askWhatIsExpected);
    private final Label chartTitle = Labels.paragraph("", "hint");
    private final DrawingPane canvas;
    private final VBox chart;
    private Finding finding;
    private OverviewSnapshot snapshot;
    private Optional<FindingChart> evidence = Optional.empty();

    FindingCard(Finding finding, OverviewSnapshot snapshot, OverviewRoutes routes, ThemeColours colours) {
        this.finding = finding;
        this.snapshot = snapshot;
        this.routes = routes;
        this.contact = new ContactPane(snapshot.lookup());
        this.thresholds = button("finding-thresholds", routes.thresholds());
        this.canvas = new DrawingPane(
                colours, builder -> evidence.ifPresent(shown -> shown.chart().draw(builder)));
        this.chart = Panes.column("finding-chart", 0, chartTitle, canvas);
        getStyleClass().add("finding-card");
        setMinHeight(USE_PREF_SIZE);
        TypingGuard.protectWhile(step, () -> this.finding.nextStep() instanceof NextStep.ReleaseOwn);
        acknowledge.setTooltip(new Tooltip(texts.text("answer.hint")));
        FlowPane actions = new FlowPane(step, back, keys, thresholds, expected, acknowledge, clients);
        actions.getStyleClass().add("finding-actions");
        VBox words = new VBox(text, advice, contact, actions);
        words.getStyleClass().add("finding-words");
        words.setMinWidth(0);
        // An HBox uses each child's height at its preferred width, so that width must not be less than the actual one.
        words.prefWidthProperty().bind(widthProperty());
        HBox.setHgrow(words, Priority.ALWAYS);
        VBox.setVgrow(canvas, Priority.ALWAYS);
        chart.setMinWidth(USE_PREF_SIZE);
        chart.prefWidthProperty().bind(widthProperty().multiply(CHART_SHARE));
        chart.managedProperty().bind(chart.visibleProperty());
        clients.visibleProperty().bind(clients.textProperty().isNotEmpty());
        clients.managedProperty().bind(clients.visibleProperty());
        clients.maxWidthProperty().bind(words.widthProperty());
        HBox columns = new HBox(words, chart);
        columns.getStyleClass().add("finding-columns");
        getChildren().add(columns);
    }

    /** Creates a button that takes no space while it has no text. */
    private static Button button(String id, Runnable action) {
        Button button = Buttons.of(id, "", action);
        button.visibleProperty().bind(button.textProperty().isNotEmpty());
        button.managedProperty().bind(button.visibleProperty());
        return button;
    }

    void show(Finding next, OverviewSnapshot now) {
        finding = next;
        snapshot = now;
        text.show(finding, snapshot, this);
        advice.showText(snapshot.formatter().advice(finding));
        showContacts();
        showButtons();
        showAnswers();
        evidence = FindingChart.of(finding, snapshot);
        chart.setVisible(evidence.isPresent());
        chartTitle.setText(evidence.map(FindingChart::title).orElse(""));
        canvas.draw();
    }

    private void showContacts() {
        NameLookup lookup = snapshot.lookup();
        String named = finding.clients().stream()
                .map(ClientSnapshot::address)
                .filter(address -> lookup.ofAddress(address).isPresent())
                .findFirst()
                .orElse("");
        finding.keys().stream().findFirst().ifPresent(key -> contact.show(named, key));
        clients.show(
                FindingContacts.line(finding, lookup),
                FindingContacts.addresses(finding).stream()
                        .map(ClientAddress::withoutName)
                        .distinct()
                        .collect(Collectors.joining(" ")));
    }

    private void showButtons() {
        FindingFormatter formatter = snapshot.formatter();
        NextStep next = finding.nextStep();
        boolean isRelease = next instanceof NextStep.Release;
        boolean hasKeys = !finding.keys().isEmpty() || finding.pattern().isPresent();
        boolean isOffered = finding.isActive()
                && !(next instanceof NextStep.ShowKeys)
                && !(isRelease && snapshot.isLastSeen(finding))
                && routes.isPossible().test(next);
        step.setText(isOffered ? formatter.step(next) : "");
        // The button keeps its place, so that no other button moves under the pointer.
        step.setDisable(isRelease && snapshot.isAcknowledged(finding));
        ItemLists.update(
                step.getStyleClass(),
                isRelease && !step.isDisable() ? List.of("button", "danger-button") : List.of("button"));
        back.setText(finding.isActive() ? "" : texts.text("step.back"));
        keys.setText(hasKeys ? formatter.step(new NextStep.ShowKeys()) : "");
        thresholds.setText(finding.kind() == FindingKind.THRESHOLD ? texts.text("step.thresholds") : "");
    }

    private void showAnswers() {
        boolean isLive = routes.answers().isPresent();
        String toggle = texts.text(snapshot.isAcknowledged(finding) ? "answer.undo" : "answer.acknowledge");
        acknowledge.setText(isLive && finding.isActive() ? toggle : "");
        expected.setText(isLive && ExpectedDialog.canAnswer(finding) ? texts.text("answer.expected") : "");
    }

    private void toggleAcknowledged() {
        routes.answers().orElseThrow().model().setAcknowledged(finding, !snapshot.isAcknowledged(finding));
    }

    private void askWhatIsExpected() {
        ExpectedDialog.show(
                getScene().getWindow(),
                finding,
                snapshot.insight().patterns(),
                routes.answers().orElseThrow().names());
    }

    private void takeStep() {
        routes.step().accept(finding.nextStep());
    }

    private void showKeys() {
        routes.keys().accept(snapshot.formatter().title(finding), finding::concerns);
    }

    private void goBack() {
        long lastNanos = finding.untilNanos().orElseThrow() - BEFORE_END_NANOS;
        routes.moment().accept(Optional.empty(), Math.max(finding.sinceNanos(), lastNanos));
    }
}
