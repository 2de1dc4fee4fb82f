package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.ClickGuard;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/** Shows an open incident or an active finding. A finding keeps its card when it becomes the cause of an incident. */
final class FindingCard extends Card {
    private final Texts texts = Texts.forPackageOf(FindingCard.class);
    private final OverviewRoutes routes;
    private final FindingHeading heading = new FindingHeading();
    private final Hyperlink acknowledge = new Hyperlink();
    private final DetailsLink opener = DetailsLink.ofDetails("finding-open", this::toggle);
    private final TroubleBody body;
    private Trouble trouble;
    private OverviewSnapshot snapshot;
    private HeadlineSentence said = HeadlineSentence.NONE;

    FindingCard(Trouble trouble, OverviewSnapshot snapshot, OverviewRoutes routes) {
        this.trouble = trouble;
        this.snapshot = snapshot;
        this.routes = routes;
        this.body = new TroubleBody(trouble, snapshot, routes);
        getStyleClass().add("finding-card");
        setMinHeight(USE_PREF_SIZE);

        acknowledge.setId("finding-acknowledge");
        acknowledge.getStyleClass().add("link");
        acknowledge.setMinWidth(USE_PREF_SIZE);
        acknowledge.setTooltip(new Tooltip(texts.text("answer.hint")));
        ClickGuard.protect(acknowledge);
        acknowledge.setOnAction(_ -> toggleAcknowledged());
        acknowledge.managedProperty().bind(acknowledge.visibleProperty());
        opener.managedProperty().bind(opener.visibleProperty());
        HBox top = new HBox(heading, acknowledge, opener);
        top.getStyleClass().add("finding-top");
        HBox.setHgrow(heading, Priority.ALWAYS);
        getChildren().addAll(top, body);
    }

    /** Shows a trouble without what the sentence above the card has said. */
    void show(Trouble next, OverviewSnapshot now, HeadlineSentence sentenceAbove) {
        trouble = next;
        said = sentenceAbove;
        snapshot = now;
        refresh();
    }

    private void toggle() {
        trouble.incident().ifPresent(incident -> routes.choice().setChosen(incident.id(), opener.isOpen()));
        refresh();
    }

    private void refresh() {
        Finding finding = trouble.finding();
        heading.show(trouble, snapshot, this);
        acknowledge.setVisible(finding.isActive() && routes.answers().isPresent());
        acknowledge.setText(texts.text(snapshot.isAcknowledged(finding) ? "answer.undo" : "answer.acknowledge"));
        body.show(trouble, snapshot, opener.isOpen(), said);
        opener.setVisible(opener.isOpen() || body.hasDetails());
    }

    void showFigures(long nowNanos) {
        body.showFigures(nowNanos);
    }

    boolean isOfIncident(String id) {
        return trouble.incident().filter(incident -> incident.id().equals(id)).isPresent();
    }

    /** Takes the focus with a control that changes nothing. */
    void focus() {
        (opener.isVisible() ? opener : this).requestFocus();
    }

    private void toggleAcknowledged() {
        Finding finding = trouble.finding();
        routes.answers().orElseThrow().model().setAcknowledged(finding, !snapshot.isAcknowledged(finding));
    }
}
