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
    private final Hyperlink mute = new Hyperlink();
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

        mute.setId("finding-mute");
        mute.getStyleClass().add("link");
        mute.setMinWidth(USE_PREF_SIZE);
        mute.setTooltip(new Tooltip(texts.text("answer.hint")));
        ClickGuard.protect(mute);
        mute.setOnAction(_ -> toggleMuted());
        mute.managedProperty().bind(mute.visibleProperty());
        opener.managedProperty().bind(opener.visibleProperty());
        HBox top = new HBox(heading, mute, opener);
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
        mute.setVisible(finding.isActive() && routes.answers().isPresent());
        mute.setText(texts.text(snapshot.isMuted(finding) ? "answer.undo" : "answer.mute"));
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

    private void toggleMuted() {
        Finding finding = trouble.finding();
        routes.answers().orElseThrow().model().setMuted(finding, !snapshot.isMuted(finding));
    }
}
