package io.ticketing.app.console.views.events;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.columns.events.EventFormatter;
import io.ticketing.app.operations.settings.names.NameTable;
import javafx.scene.control.Label;
import javafx.scene.control.TableRow;
import javafx.scene.control.skin.TableRowSkin;

/**
 * Lays the sentence of a marker, such as "17 events were missed", across all columns after the first, because no single
 * column is wide enough for it.
 */
final class MarkerRowSkin extends TableRowSkin<EventRow> {
    private final EventFormatter formatter = new EventFormatter();
    private final Label sentence = Labels.of("", "marker-text", Labels.CUT_AT_END);

    MarkerRowSkin(TableRow<EventRow> row) {
        super(row);
        sentence.setManaged(false);
        registerChangeListener(row.itemProperty(), _ -> row.requestLayout());
    }

    @Override
    protected void layoutChildren(double x, double y, double width, double height) {
        super.layoutChildren(x, y, width, height);
        EventRow item = getSkinnable().getItem();
        if (item == null || !item.isMarker()) {
            getChildren().remove(sentence);
            getSkinnable().setAccessibleText(null);
            return;
        }
        sentence.setText(formatter.line(item.line(), NameTable.EMPTY));
        getSkinnable().setAccessibleText(sentence.getText());
        // The base class replaces all children when the columns change.
        if (sentence.getParent() == null) {
            getChildren().add(sentence);
            sentence.applyCss();
        }
        double left = getVisibleLeafColumns().getFirst().getWidth();
        sentence.resizeRelocate(x + left, y, Math.max(0, width - left), height);
    }
}
