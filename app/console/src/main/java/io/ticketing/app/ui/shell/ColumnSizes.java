package io.ticketing.app.ui.shell;

import io.ticketing.app.ui.kit.SceneWalk;
import java.util.Collection;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.TableColumnBase;
import javafx.scene.control.TableView;

/** Columns have no rules of style, so their widths follow the size of the text here. */
final class ColumnSizes {
    private ColumnSizes() {}

    /** Makes the columns of every table under this node this many times as wide. */
    static void multiply(Node root, double ratio) {
        SceneWalk.over(root, node -> {
            if (node instanceof TableView<?> table) {
                multiply(table.getColumns(), ratio);
            }
        });
    }

    private static void multiply(Collection<? extends TableColumnBase<?, ?>> columns, double ratio) {
        for (TableColumnBase<?, ?> column : List.copyOf(columns)) {
            boolean grows = ratio > 1;
            if (!grows) {
                column.setMinWidth(column.getMinWidth() * ratio);
            }
            column.setPrefWidth(column.getWidth() * ratio);
            if (grows) {
                column.setMinWidth(column.getMinWidth() * ratio);
            }
            multiply(column.getColumns(), ratio);
        }
    }
}
