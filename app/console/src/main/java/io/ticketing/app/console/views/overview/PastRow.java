package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.Past;
import io.ticketing.app.operations.analysis.incidents.PastGroup;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ExplainedRelease;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Shows one row of the past as a line of cells, which opens to its details. */
final class PastRow extends VBox implements PastPage.Row {
    private static final PseudoClass OPENED = PseudoClass.getPseudoClass("opened");

    private final Texts texts = Texts.forPackageOf(PastRow.class);
    private final OverviewRoutes routes;
    private final DetailsLink opener = DetailsLink.ofDetails("finding-open", this::toggle);
    private final PastSummary line;
    private @Nullable TroubleBody body;
    private @Nullable Releases releases;
    private PastGroup alone;
    private PastScene scene;

    /** The details of force releases that ended no trouble. */
    private record Releases(Label sentences, Button back, Node pane) {}

    PastRow(PastGroup alone, PastScene scene, OverviewRoutes routes) {
        this.alone = alone;
        this.scene = scene;
        this.routes = routes;
        boolean isGap = alone.newest() instanceof Past.Unwatched;
        this.line = new PastSummary(opener, scene.cellsOf(alone));
        opener.setVisible(!isGap);
        getStyleClass().add(isGap ? "past-gap" : "past-row");
        setMinHeight(USE_PREF_SIZE);
        getChildren().add(line);
    }

    @Override
    public void show(PastGroup next, PastScene now) {
        alone = next;
        scene = now;
        refresh();
    }

    private void toggle() {
        if (alone.newest() instanceof Past.OfIncident(IncidentList.Row row)) {
            routes.choice().setChosen(row.incident().id(), opener.isOpen());
        }
        refresh();
    }

    private void refresh() {
        line.show(scene.cellsOf(alone), scene.layout());
        pseudoClassStateChanged(OPENED, opener.isOpen());
        Optional<Node> details = opener.isOpen() ? details() : Optional.empty();
        if (details.isEmpty()) {
            getChildren().retainAll(line);
        } else if (details.get().getParent() == null) {
            details.get().setId("past-details");
            getChildren().add(details.get());
        }
    }

    /** Returns what the opened row shows. An incident has the same body as its card had. */
    private Optional<Node> details() {
        return switch (alone.newest()) {
            case Past.OfIncident(IncidentList.Row row) -> Optional.of(bodyOf(Trouble.recorded(row)));
            case Past.OfFinding(Finding finding, List<ExplainedRelease> released) ->
                Optional.of(bodyOf(Trouble.of(scene.snapshot().list().told(finding), released)));
            case Past.OfReleases(List<ExplainedRelease> released) -> Optional.of(paneOf(released));
            case Past.Unwatched _ -> Optional.empty();
        };
    }

    private Node bodyOf(Trouble trouble) {
        OverviewSnapshot snapshot = scene.snapshot();
        if (body == null) {
            body = new TroubleBody(trouble, snapshot, routes);
        }
        body.show(trouble, snapshot, true, HeadlineSentence.NONE);
        return body;
    }

    private Node paneOf(List<ExplainedRelease> released) {
        OverviewSnapshot snapshot = scene.snapshot();
        ExplainedRelease first = released.getFirst();
        long beforeNanos = first.atNanos() - 2 * TroubleBody.BEFORE_END_NANOS;
        if (releases == null) {
            Label sentences = Labels.paragraph("");
            Button back = TroubleBody.button(
                    "finding-step", () -> routes.moment().accept(Optional.of(first.key()), beforeNanos));
            releases = new Releases(sentences, back, new BesideOrBelow(sentences, back));
        }
        String said = String.join(" ", snapshot.rows().releaseSentences(released));
        releases.sentences()
                .setText(
                        first.holder().isEmpty()
                                ? said
                                : texts.text(
                                        "past.holder", said, snapshot.lookup().client(first.holder())));
        releases.back().setText(routes.hasMoment().test(beforeNanos) ? texts.text("step.back") : "");
        return releases.pane();
    }

    @Override
    public boolean isInUse() {
        return opener.isOpen() || isFocusWithin();
    }

    @Override
    public Stream<PastSummary> lines() {
        return Stream.of(line);
    }

    void focus() {
        line.focus();
    }

    void open() {
        if (!opener.isOpen()) {
            opener.fire();
        }
    }
}
