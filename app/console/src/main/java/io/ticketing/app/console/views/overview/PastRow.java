package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Links;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ExplainedRelease;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;

/** Shows one row of the past as a line of cells, which opens to its details. */
final class PastRow extends VBox {
    private static final PseudoClass OPENED = PseudoClass.getPseudoClass("opened");

    private final Texts texts = Texts.forPackageOf(PastRow.class);
    private final OverviewRoutes routes;
    private final DetailsLink opener = DetailsLink.ofDetails("finding-open", this::toggle);
    private final FontIcon icon = Icons.of(MaterialDesignE.EYE_OFF_OUTLINE);
    private final Map<PastColumn, Labeled> cells = new EnumMap<>(PastColumn.class);
    private final PastLine line;
    private @Nullable TroubleBody body;
    private @Nullable Releases releases;
    private Past past;
    private OverviewSnapshot snapshot;

    /** The details of force releases that ended no trouble. */
    private record Releases(Label sentences, Button back, Node pane) {}

    PastRow(Past past, OverviewSnapshot snapshot, OverviewRoutes routes, List<PastColumn> expendable) {
        this.past = past;
        this.snapshot = snapshot;
        this.routes = routes;
        boolean isGap = past instanceof Past.Unwatched;
        PastCells first = new PastCells(past, snapshot);
        for (PastColumn column : PastColumn.values()) {
            if (!isGap || column.compareTo(PastColumn.TITLE) <= 0) {
                cells.put(column, cellOf(column, first.get(column).subject()));
            }
        }
        this.line = new PastLine(opener, cells, expendable, false);
        opener.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
        opener.setVisible(!isGap);
        line.setOnMouseClicked(_ -> {
            if (!isGap) {
                opener.requestFocus();
                opener.fire();
            }
        });
        getStyleClass().add(isGap ? "past-gap" : "past-row");
        setMinHeight(USE_PREF_SIZE);
        getChildren().add(line);
    }

    private Labeled cellOf(PastColumn column, Optional<Subject> subject) {
        Labeled cell = subject.<Labeled>map(first -> Links.to(
                        "",
                        () -> new PastCells(past, snapshot)
                                .get(column)
                                .subject()
                                .orElse(first)))
                .orElseGet(Label::new);
        cell.getStyleClass().add(column == PastColumn.SUBJECT ? Labels.CUT_IN_MIDDLE : Labels.CUT_AT_END);
        if (column == PastColumn.TITLE) {
            cell.setGraphic(icon);
            cell.getStyleClass().add("past-title");
        }
        return cell;
    }

    void show(Past next, OverviewSnapshot now, boolean hasDates) {
        past = next;
        snapshot = now;
        line.setDated(hasDates);
        refresh();
    }

    private void toggle() {
        if (past instanceof Past.OfIncident(IncidentList.Row row)) {
            routes.choice().setChosen(row.incident().id(), opener.isOpen());
        }
        refresh();
    }

    private void refresh() {
        PastCells shown = new PastCells(past, snapshot);
        cells.forEach((column, cell) -> cell.setText(shown.get(column).text()));
        icon.setIconCode(shown.icon());
        opener.setAccessibleHelp(cells.keySet().stream()
                .map(shown::get)
                .map(LinkedText.Part::text)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", ", shown.state() + " ", "")));
        pseudoClassStateChanged(OPENED, opener.isOpen());
        Optional<Node> details = opener.isOpen() ? details() : Optional.empty();
        if (details.isEmpty()) {
            getChildren().retainAll(line);
        } else if (details.get().getParent() == null) {
            details.get().setId("past-details");
            getChildren().add(details.get());
        }
    }

    private Optional<Node> details() {
        return switch (past) {
            case Past.OfIncident(IncidentList.Row row) -> Optional.of(bodyOf(Trouble.recorded(row)));
            case Past.OfFinding(Finding finding, List<ExplainedRelease> released) ->
                Optional.of(bodyOf(Trouble.of(snapshot.list().told(finding), released)));
            case Past.OfReleases(List<ExplainedRelease> released) -> Optional.of(paneOf(released));
            case Past.Unwatched _ -> Optional.empty();
        };
    }

    private Node bodyOf(Trouble trouble) {
        if (body == null) {
            body = new TroubleBody(trouble, snapshot, routes);
        }
        body.show(trouble, snapshot, true, HeadlineSentence.NONE);
        return body;
    }

    private Node paneOf(List<ExplainedRelease> released) {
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

    /** Returns whether the user is reading this row, so that newer ones must not push it off its page. */
    boolean isInUse() {
        return opener.isOpen() || isFocusWithin();
    }

    boolean canTakeFocus() {
        return opener.isVisible();
    }

    void focus() {
        opener.requestFocus();
    }

    void open() {
        if (!opener.isOpen()) {
            opener.fire();
        }
    }
}
