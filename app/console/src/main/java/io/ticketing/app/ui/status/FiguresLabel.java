package io.ticketing.app.ui.status;

import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.text.Text;

/** Figures in one line, in the room that its neighbours leave. One that does not fit is left out whole; a hint then has them all. */
final class FiguresLabel extends Label {
    private static final String GAP = "  ·  ";

    /** A further figure comes only with room to spare, or it would come and go with each digit. */
    private static final String SPARE = "000";

    private final Text measured = new Text();
    private final Tooltip all = new Tooltip();
    private int shown;

    FiguresLabel() {
        getStyleClass().add("bar-figures");
        setMinWidth(0);
        setPrefWidth(0);
        setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(this, Priority.ALWAYS);
    }

    /** The most important first. */
    void show(List<String> figures) {
        int fitting = figures.size();
        while (fitting > 0 && !fits(String.join(GAP, figures.subList(0, fitting)) + (fitting > shown ? SPARE : ""))) {
            fitting--;
        }
        shown = fitting;
        setText(String.join(GAP, figures.subList(0, fitting)));
        all.setText(String.join("\n", figures));
        setTooltip(fitting < figures.size() ? all : null);
    }

    private boolean fits(String line) {
        measured.setFont(getFont());
        measured.setText(line);
        return Math.ceil(measured.getLayoutBounds().getWidth()) < getWidth() - snappedLeftInset() - snappedRightInset();
    }
}
