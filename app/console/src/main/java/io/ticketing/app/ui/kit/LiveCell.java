package io.ticketing.app.ui.kit;

import java.util.Objects;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.TableCell;
import javafx.scene.control.Tooltip;
import org.jspecify.annotations.Nullable;

/**
 * A cell that reads its row again on the pulse, instead of listening to it.
 *
 * @param <R> the table's rows
 */
public abstract class LiveCell<R> extends TableCell<R, R> {
    static final double HINT_WIDTH = 420;

    private final LiveCells cells;
    private @Nullable Tooltip hint;
    private @Nullable Object hinted;

    /** @param cells where it stands while it shows a row */
    protected LiveCell(LiveCells cells, String... styleClasses) {
        this.cells = cells;
        getStyleClass().addAll(styleClasses);
    }

    /** Shows the row as it is at this instant; sets only what differs. */
    protected abstract void render(R row, long nowNanos);

    @Override
    protected void updateItem(@Nullable R row, boolean empty) {
        super.updateItem(row, empty);
        if (row == null || empty) {
            cells.remove(this);
            setText(null);
            setGraphic(null);
            noHint();
        } else {
            cells.add(this);
            render(row, cells.nowNanos());
        }
    }

    final void render(long nowNanos) {
        R row = getItem();
        if (row != null && getScene() != null) {
            render(row, nowNanos);
        }
    }

    /** Sets the text if it differs, since a layout follows each change. */
    protected final void text(String text) {
        if (!text.equals(getText())) {
            setText(text);
        }
    }

    /** Sets what stands beside the text, if it differs; null for nothing. */
    protected final void graphic(@Nullable Node wanted) {
        if (!Objects.equals(getGraphic(), wanted)) {
            setGraphic(wanted);
        }
    }

    /**
     * Explains something of the row to whoever points at it.
     *
     * @param about what is explained; the words are asked for again only when it is another
     */
    protected final void hint(Object about, Supplier<String> words) {
        if (!about.equals(hinted)) {
            hinted = about;
            hint = hint == null ? wrapping() : hint;
            hint.setText(words.get());
            setTooltip(hint);
        }
    }

    private static Tooltip wrapping() {
        Tooltip tooltip = new Tooltip();
        tooltip.setWrapText(true);
        tooltip.setMaxWidth(HINT_WIDTH);
        return tooltip;
    }

    /** There is nothing to explain. */
    protected final void noHint() {
        hinted = null;
        setTooltip(null);
    }
}
