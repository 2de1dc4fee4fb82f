package io.ticketing.app.console.status;

import io.ticketing.app.console.kit.Fonts;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/**
 * Shows statistics on one line, in the space that the neighboring controls leave. A value that does not fit is omitted
 * entirely, and a tooltip then lists all values.
 */
final class StatisticsLabel extends Label {

    /**
     * Another value is added only if this much space is left over. Otherwise it would appear and disappear as digits
     * change.
     */
    private static final String SPARE = "000";

    private final Tooltip all = new Tooltip();
    private int shown;

    StatisticsLabel() {
        getStyleClass().add("bar-figures");
        setMinWidth(0);
        setPrefWidth(0);
        setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(this, Priority.ALWAYS);
    }

    /** Shows as many values as fit. The list must start with the most important one. */
    void show(List<String> figures) {
        int fitting = figures.size();
        while (fitting > 0
                && !fits(String.join(StatusFormatter.SEPARATOR, figures.subList(0, fitting))
                        + (fitting > shown ? SPARE : ""))) {
            fitting--;
        }
        shown = fitting;
        setText(String.join(StatusFormatter.SEPARATOR, figures.subList(0, fitting)));
        all.setText(String.join("\n", figures));
        setTooltip(fitting < figures.size() ? all : null);
    }

    private boolean fits(String line) {
        return Fonts.width(line, getFont()) < getWidth() - snappedLeftInset() - snappedRightInset();
    }
}
