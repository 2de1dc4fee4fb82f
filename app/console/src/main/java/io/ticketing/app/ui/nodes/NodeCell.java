package io.ticketing.app.ui.nodes;

import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.LiveCell;
import io.ticketing.app.ui.kit.LiveCells;
import io.ticketing.app.ui.kit.WholeNumbers;
import java.util.Locale;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** Two lines about a node. */
final class NodeCell extends LiveCell<NodeLine> implements WholeNumbers.InLabel {
    private final NodeColumn column;
    private final NodeWords words;
    private final FontIcon icon = Icons.of(MaterialDesignC.CHECK_CIRCLE);
    private final Label top = new Label();
    private final Label bottom = new Label();
    private final VBox box = new VBox(top, bottom);
    private @Nullable Lines last;

    NodeCell(NodeColumn column, NodeWords words, LiveCells cells) {
        super(cells, "node-cell", column.styleClass());
        this.column = column;
        this.words = words;
        top.getStyleClass().add("node-top");
        bottom.getStyleClass().add("node-bottom");
        box.setAlignment(Pos.CENTER_LEFT);
    }

    @Override
    public Label numberLabel() {
        return bottom;
    }

    @Override
    protected void render(NodeLine line, long nowNanos) {
        setGraphic(box);
        Lines lines = words.of(column, line.row(), nowNanos);
        if (!lines.equals(last)) {
            last = lines;
            show(lines);
        }
        if (lines.hint().isEmpty()) {
            noHint();
        } else {
            hint(lines.hint(), lines::hint);
        }
    }

    private void show(Lines lines) {
        top.setText(lines.top());
        bottom.setText(lines.bottom());
        mark(lines.mark());
    }

    private void mark(Lines.Mark mark) {
        icon.setIconCode(
                switch (mark) {
                    case NONE, GOOD -> MaterialDesignC.CHECK_CIRCLE;
                    case WARNING -> MaterialDesignA.ALERT;
                    case ALARM -> MaterialDesignA.ALERT_OCTAGON;
                });
        icon.getStyleClass()
                .setAll("ikonli-font-icon", "node-mark", "mark-" + mark.name().toLowerCase(Locale.ROOT));
        top.setGraphic(mark == Lines.Mark.NONE ? null : icon);
    }
}
