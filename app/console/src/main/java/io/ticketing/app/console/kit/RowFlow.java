package io.ticketing.app.console.kit;

import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import javafx.css.PseudoClass;
import javafx.scene.control.TableRow;
import javafx.scene.control.skin.VirtualFlow;

/**
 * Places the rows of a {@link LiveTable}. When items are replaced or appended, JavaFX's own flow empties, refills and restyles
 * every row. This one touches only the rows that get another item.
 */
final class RowFlow<R> extends VirtualFlow<TableRow<R>> {
    /** No table has stripes, so these states need no new style. */
    private static final Set<PseudoClass> PARITY =
            Set.of(PseudoClass.getPseudoClass("odd"), PseudoClass.getPseudoClass("even"));

    /** The indexes of the rows that were on the screen before the current layout, and have not been placed again. */
    private final NavigableSet<Integer> unplaced = new TreeSet<>();

    private boolean isEndWanted;

    @Override
    public void scrollToTop(int index) {
        super.scrollToTop(index);
        isEndWanted = index > 0 && index >= getCellCount() - 1;
    }

    /** Completes a scroll to the last row. For some numbers of rows, JavaFX stops one row short of it. */
    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        TableRow<R> last = getLastVisibleCell();
        if (isEndWanted && last != null && last.getIndex() == getCellCount() - 2) {
            scrollPixels(last.getHeight());
        }
        isEndWanted = false;
    }

    @Override
    protected void rebuildCells() {
        reconfigureCells();
    }

    @Override
    protected void addAllToPile() {
        TableRow<R> first = getFirstVisibleCell();
        TableRow<R> last = getLastVisibleCell();
        if (first != null && last != null) {
            unplaced.clear();
            IntStream.rangeClosed(first.getIndex(), last.getIndex()).forEach(unplaced::add);
        }
        super.addAllToPile();
    }

    /** Reuses the farthest row for a new index. JavaFX takes the last one, which a growing list still needs. */
    @Override
    protected TableRow<R> getAvailableCell(int index) {
        if (unplaced.remove(index) || unplaced.isEmpty()) {
            return super.getAvailableCell(index);
        }
        return super.getAvailableCell(index > unplaced.last() ? unplaced.removeFirst() : unplaced.removeLast());
    }

    @Override
    protected void setCellIndex(TableRow<R> row, int index) {
        if (row.getIndex() < 0 || !row.isVisible()) {
            super.setCellIndex(row, index);
            return;
        }
        Set<PseudoClass> before = statesOf(row);
        row.updateIndex(index);
        if (!statesOf(row).equals(before)) {
            // The styles of this frame have already been applied, so the row would flash in its old colors.
            row.applyCss();
        }
    }

    private static Set<PseudoClass> statesOf(TableRow<?> row) {
        Set<PseudoClass> states = new HashSet<>(row.getPseudoClassStates());
        states.removeAll(PARITY);
        return states;
    }
}
