package io.ticketing.app.ui.shell;

import io.ticketing.app.ui.kit.SceneWalker;
import java.util.Collection;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.TableColumnBase;
import javafx.scene.control.TableView;

/** Scales table columns with the text size, because CSS cannot set their widths. */
final class ColumnSizes {
    private ColumnSizes() {}

    /** Multiplies the column widths of every table under the node by the ratio. */
    static void multiply(Node root, double ratio) {
        SceneWalker.walk(root, node -> {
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
