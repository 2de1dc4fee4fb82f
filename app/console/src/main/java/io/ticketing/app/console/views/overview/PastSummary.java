package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Links;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.Tooltip;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** The line of cells with which a row of the past or a group of them begins. A click on it opens the rest. */
final class PastSummary extends PastLine {
    private static final PseudoClass RISEN = PseudoClass.getPseudoClass("risen");

    private final DetailsLink opener;
    private final FontIcon icon = Icons.of(MaterialDesignE.EYE_OFF_OUTLINE);
    private final FontIcon arrow = Icons.of(MaterialDesignT.TRENDING_UP);

    private PastCells shown;

    PastSummary(DetailsLink opener, PastCells first) {
        super(opener);
        this.opener = opener;
        this.shown = first;
        for (PastColumn column : PastColumn.values()) {
            if (!first.isGap() || column.compareTo(PastColumn.TITLE) <= 0) {
                add(column, cellOf(column));
            }
        }
        if (first.isGap()) {
            getStyleClass().add("past-unwatched");
        }
        opener.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
        setOnMouseClicked(_ -> {
            if (opener.isVisible()) {
                opener.requestFocus();
                opener.fire();
            }
        });
    }

    private Labeled cellOf(PastColumn column) {
        Labeled cell = shown.get(column)
                .subject()
                .<Labeled>map(
                        first -> Links.to("", () -> shown.get(column).subject().orElse(first)))
                .orElseGet(Label::new);
        cell.getStyleClass().add(column == PastColumn.SUBJECT ? Labels.CUT_IN_MIDDLE : Labels.CUT_AT_END);
        if (column == PastColumn.TITLE) {
            cell.setGraphic(icon);
            cell.getStyleClass().add("past-title");
        } else if (column == PastColumn.TIMES || column == PastColumn.TREND) {
            cell.setContentDisplay(ContentDisplay.RIGHT);
            // A tooltip is a window, which is too slow to make for every row.
            cell.setOnMouseEntered(
                    _ -> cell.setTooltip(cell.getText().isEmpty() ? null : new Tooltip(shown.trendSentence())));
            cell.getStyleClass().add(column == PastColumn.TIMES ? "past-times" : "muted");
        }
        return cell;
    }

    void show(PastCells next, PastLayout layout) {
        shown = next;
        follow(layout);
        icon.setIconCode(next.icon());

        Optional<Ikon> direction = next.direction();
        direction.ifPresent(arrow::setIconCode);
        List<String> said = new ArrayList<>();
        cells().forEach((column, cell) -> {
            cell.setText(next.get(column).text());
            said.add(column == PastColumn.TREND ? next.trendSentence() : cell.getText());
            if (column == PastColumn.TIMES) {
                cell.setGraphic(direction.isPresent() ? arrow : null);
                cell.pseudoClassStateChanged(RISEN, next.hasRisen());
            }
        });
        said.removeIf(String::isEmpty);
        opener.setAccessibleHelp(String.join(" ", next.state(), String.join(", ", said)));
    }

    boolean canTakeFocus() {
        return opener.isVisible();
    }

    void focus() {
        opener.requestFocus();
    }
}
