package io.ticketing.app.ui.overview;

import io.ticketing.app.diagnosis.Finding;
import io.ticketing.app.diagnosis.FindingKind;
import io.ticketing.app.diagnosis.FindingWords;
import io.ticketing.app.diagnosis.NextStep;
import io.ticketing.app.insight.client.Party;
import io.ticketing.app.names.Names;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.CopyLabel;
import io.ticketing.app.ui.kit.DrawingPane;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.ShownLists;
import io.ticketing.app.ui.kit.ThemeColours;
import io.ticketing.app.ui.names.ContactPane;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * Shows one finding with its advice, chart, contacts and buttons. The same controls are reused while the finding
 * changes.
 */
final class FindingCard extends HBox {
    /** The fraction of the card's width that the chart takes. */
    private static final double CHART_SHARE = 0.28;

    /**
     * Going back to an ended finding stops this long before its end, so that the finding is still visible despite clock
     * rounding.
     */
    private static final long BEFORE_END_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Texts texts = Texts.beside(FindingCard.class);
    private final Destinations destinations;
    private final FindingText text = new FindingText();
    private final SteadyParagraph advice = new SteadyParagraph("finding-advice");
    private final ContactPane contact;
    private final CopyLabel clients = new CopyLabel(texts.text("clients.copy"), "finding-clients");
    private final Button step = button("finding-step", this::takeStep);
    private final Button back = button("finding-back", this::goBack);
    private final Button keys = button("finding-keys", this::showKeys);
    private final Button thresholds;
    private final Label chartTitle = Labels.paragraph("", "hint");
    private final DrawingPane canvas;
    private final VBox chart;
    private Finding finding;
    private Situation situation;
    private Optional<Evidence> evidence = Optional.empty();

    FindingCard(Finding finding, Situation situation, Destinations destinations, ThemeColours colours) {
        this.finding = finding;
        this.situation = situation;
        this.destinations = destinations;
        this.contact = new ContactPane(situation.names());
        this.thresholds = button("finding-thresholds", destinations.thresholds());
        this.canvas = new DrawingPane(
                colours, sketch -> evidence.ifPresent(shown -> shown.chart().draw(sketch)));
        this.chart = Panes.column("finding-chart", 0, chartTitle, canvas);
        getStyleClass().add("finding-card");
        setMinHeight(USE_PREF_SIZE);
        FlowPane actions = new FlowPane(step, back, keys, thresholds, clients);
        actions.getStyleClass().add("finding-actions");
        VBox words = new VBox(text, advice, contact, actions);
        words.getStyleClass().add("finding-words");
        words.setMinWidth(0);
        // An HBox uses each child's height at its preferred width, so that width must not be less than the actual one.
        words.prefWidthProperty().bind(widthProperty());
        setHgrow(words, Priority.ALWAYS);
        VBox.setVgrow(canvas, Priority.ALWAYS);
        chart.setMinWidth(USE_PREF_SIZE);
        chart.prefWidthProperty().bind(widthProperty().multiply(CHART_SHARE));
        chart.managedProperty().bind(chart.visibleProperty());
        clients.visibleProperty().bind(clients.textProperty().isNotEmpty());
        clients.managedProperty().bind(clients.visibleProperty());
        clients.maxWidthProperty().bind(words.widthProperty());
        getChildren().addAll(words, chart);
    }

    /** Creates a button that takes no space while it has no text. */
    private static Button button(String id, Runnable action) {
        Button button = Buttons.of(id, "", action);
        button.visibleProperty().bind(button.textProperty().isNotEmpty());
        button.managedProperty().bind(button.visibleProperty());
        return button;
    }

    void show(Finding next, Situation now) {
        finding = next;
        situation = now;
        text.show(finding, situation, this);
        advice.say(situation.advice(finding));
        showCallees();
        showButtons();
        evidence = Evidence.of(finding, situation);
        chart.setVisible(evidence.isPresent());
        chartTitle.setText(evidence.map(Evidence::title).orElse(""));
        canvas.draw();
    }

    private void showCallees() {
        Names names = situation.names();
        String named = finding.clients().stream()
                .map(Party::address)
                .filter(address -> names.ofAddress(address).isPresent())
                .findFirst()
                .orElse("");
        finding.keys().stream().findFirst().ifPresent(key -> contact.show(named, key));
        clients.show(Callees.line(finding, names), String.join(" ", Callees.addresses(finding)));
    }

    private void showButtons() {
        FindingWords words = situation.words();
        NextStep next = finding.nextStep();
        boolean isRelease = next instanceof NextStep.Release;
        boolean hasKeys = !finding.keys().isEmpty() || finding.pattern().isPresent();
        boolean isOffered = finding.stands()
                && !(next instanceof NextStep.ShowKeys)
                && !(isRelease && situation.isLastSeen(finding))
                && destinations.isPossible().test(next);
        step.setText(isOffered ? words.step(next) : "");
        ShownLists.update(step.getStyleClass(), isRelease ? List.of("button", "danger-button") : List.of("button"));
        back.setText(finding.stands() ? "" : texts.text("step.back"));
        keys.setText(hasKeys ? words.step(new NextStep.ShowKeys()) : "");
        thresholds.setText(finding.kind() == FindingKind.THRESHOLD ? texts.text("step.thresholds") : "");
    }

    private void takeStep() {
        destinations.step().accept(finding.nextStep());
    }

    private void showKeys() {
        destinations.keys().accept(situation.words().title(finding), finding::concerns);
    }

    private void goBack() {
        long lastNanos = finding.untilNanos().orElseThrow() - BEFORE_END_NANOS;
        destinations.moment().accept(Optional.empty(), Math.max(finding.sinceNanos(), lastNanos));
    }
}
