package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.CopyLabel;
import io.ticketing.app.console.kit.DrawingPane;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.pages.names.ContactPane;
import io.ticketing.app.console.views.overview.answers.ExpectedDialog;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.observer.ClientAddress;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** What a card shows on demand: the rest of the summary, whom to contact, the other actions and the chart. */
final class FindingDetails extends VBox {
    private final Texts texts = Texts.forPackageOf(FindingDetails.class);
    private final OverviewRoutes routes;
    private final LinkedParagraph rest = new LinkedParagraph("finding-rest");
    private final LinkedParagraph clients = new LinkedParagraph("finding-clients");
    private final ContactPane contact;
    private final CopyLabel copy = new CopyLabel(texts.text("clients.copy"), "hint");
    private final Button keys;
    private final Button thresholds;
    private final Button expected = TroubleBody.button("finding-expected", this::askWhatIsExpected);
    private final Label chartTitle = Labels.paragraph("", "hint");
    private final DrawingPane canvas = new DrawingPane(this::draw);
    private final VBox chart = Panes.column("finding-chart", 0, chartTitle, canvas);
    private Finding finding;
    private OverviewSnapshot snapshot;
    private Optional<FindingChart> evidence = Optional.empty();

    FindingDetails(Finding finding, OverviewSnapshot snapshot, OverviewRoutes routes, Runnable showKeys, Button save) {
        this.finding = finding;
        this.snapshot = snapshot;
        this.routes = routes;
        this.contact = new ContactPane(snapshot.lookup());
        this.keys = TroubleBody.button("finding-keys", showKeys);
        this.thresholds = TroubleBody.button("finding-thresholds", routes.thresholds());
        getStyleClass().add("finding-details");
        FlowPane actions = new FlowPane(keys, thresholds, expected, save, copy);
        actions.getStyleClass().add("finding-actions");
        VBox words = new VBox(rest, clients, contact, actions);
        words.getStyleClass().add("finding-words");
        setVgrow(canvas, Priority.ALWAYS);
        chart.managedProperty().bind(chart.visibleProperty());
        copy.managedProperty().bind(copy.visibleProperty());
        getChildren().add(new BesideOrBelow(words, chart));
    }

    /** Returns whether {@link #show} has anything to show for these arguments. */
    static boolean existFor(
            Finding finding,
            OverviewSnapshot snapshot,
            OverviewRoutes routes,
            LinkedText sentences,
            boolean offersKeys) {
        return !sentences.plain().isEmpty()
                || offersKeys
                || !finding.clients().isEmpty()
                || !FindingContacts.services(finding, snapshot.lookup()).isEmpty()
                || finding.kind() == FindingKind.THRESHOLD
                || canBeExpected(finding, routes)
                || FindingChart.of(finding, snapshot).isPresent();
    }

    private static boolean canBeExpected(Finding finding, OverviewRoutes routes) {
        return routes.answers().isPresent() && ExpectedDialog.canAnswer(finding);
    }

    /**
     * Shows the details of a finding.
     *
     * @param offersKeys whether the details need a button that shows the finding's keys
     */
    void show(Finding next, OverviewSnapshot now, LinkedText sentences, boolean offersKeys) {
        finding = next;
        snapshot = now;
        rest.show(sentences);
        showContacts();
        keys.setText(offersKeys ? snapshot.formatter().step(new NextStep.ShowKeys()) : "");
        thresholds.setText(finding.kind() == FindingKind.THRESHOLD ? texts.text("step.thresholds") : "");
        expected.setText(canBeExpected(finding, routes) ? texts.text("answer.expected") : "");
        evidence = FindingChart.of(finding, snapshot);
        chart.setVisible(evidence.isPresent());
        chartTitle.setText(evidence.map(FindingChart::title).orElse(""));
        canvas.draw();
    }

    private void draw(DrawingBuilder builder) {
        evidence.ifPresent(shown -> shown.chart().draw(builder));
    }

    private void showContacts() {
        NameLookup lookup = snapshot.lookup();
        String named = finding.clients().stream()
                .map(ClientSnapshot::address)
                .filter(address -> lookup.ofAddress(address).isPresent())
                .findFirst()
                .orElse("");
        finding.keys().stream().findFirst().ifPresent(key -> contact.show(named, key));
        clients.show(FindingContacts.linkedLine(finding, lookup));
        copy.setVisible(!finding.clients().isEmpty());
        copy.show(
                texts.text("clients.addresses"),
                FindingContacts.addresses(finding).stream()
                        .map(ClientAddress::withoutName)
                        .distinct()
                        .collect(Collectors.joining(" ")));
    }

    private void askWhatIsExpected() {
        ExpectedDialog.show(
                getScene().getWindow(),
                finding,
                snapshot.insight().patterns(),
                routes.answers().orElseThrow().names());
    }
}
