package io.ticketing.app.console.kit;

import io.ticketing.app.console.fx.FxBridge;
import javafx.scene.control.ScrollToEvent;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.skin.TableViewSkin;
import javafx.scene.control.skin.VirtualFlow;

/**
 * The skin of a {@link LiveTable}. When a long table first appears, it adds one row in each frame, because creating
 * and styling a screenful of cells at once would freeze the window.
 */
final class LiveTableSkin<R> extends TableViewSkin<R> {
    /** A shorter table may need no scroll bar, which would then flash while the rows appear. */
    private static final int LONG_TABLE_ROWS = 200;

    /** The height in pixels for which rows exist or may now be created. */
    private double builtHeight;

    /** The row that was last scrolled to. JavaFX would let it drift down while the height grows. */
    private int topRow;

    private boolean isBuilt;
    private boolean isStepDue;

    LiveTableSkin(TableView<R> table) {
        super(table);
        table.addEventHandler(ScrollToEvent.scrollToTopIndex(), event -> topRow = event.getScrollTarget());
    }

    @Override
    protected VirtualFlow<TableRow<R>> createVirtualFlow() {
        return new RowFlow<>();
    }

    @Override
    protected void layoutChildren(double x, double y, double width, double height) {
        if (isBuilt || getItemCount() < LONG_TABLE_ROWS) {
            isBuilt |= getItemCount() > 0;
            super.layoutChildren(x, y, width, height);
            return;
        }
        if (!isStepDue) {
            isStepDue = true;
            builtHeight += getSkinnable().getFixedCellSize();
            isBuilt = builtHeight >= height;
            TableView<R> table = getSkinnable();
            FxBridge.later(() -> {
                isStepDue = false;
                table.requestLayout();
            });
        }
        super.layoutChildren(x, y, width, Math.min(height, builtHeight));
        getVirtualFlow().layout();
        getVirtualFlow().scrollToTop(topRow);
    }
}
