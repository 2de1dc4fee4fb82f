package io.ticketing.app.console.views.keys;

import io.ticketing.protocol.Key;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;

/**
 * Implements the usual gestures for selecting several rows: Shift for a range, Ctrl+click to toggle a row, and Ctrl+A
 * for all rows.
 */
final class MarkingGestures {
    private static final KeyCombination ALL = new KeyCodeCombination(KeyCode.A, KeyCombination.SHORTCUT_DOWN);

    private final KeysViewModel model;
    private final MarkedRows marked;

    /** The key at which a range starts. It is kept for as long as the operator moves with Shift held down. */
    private @Nullable Key anchor;

    MarkingGestures(KeysViewModel model) {
        this.model = model;
        this.marked = model.marked();
    }

    void addTo(TableView<KeyRow> table) {
        table.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        table.addEventFilter(
                MouseEvent.MOUSE_PRESSED,
                event -> rowAt(event.getPickResult().getIntersectedNode()).ifPresent(row -> {
                    table.requestFocus();
                    pressed(event, row);
                }));
    }

    private void pressed(KeyEvent event) {
        if (ALL.match(event)) {
            model.markAll();
            event.consume();
        } else if (event.getCode().isNavigationKey()) {
            beginMove(event.isShiftDown());
        }
    }

    private void pressed(MouseEvent event, KeyRow row) {
        if (event.isPopupTrigger() || event.getButton() == MouseButton.SECONDARY) {
            anchor = null;
            if (!row.isMarked) {
                beginMove(false);
            }
        } else if (event.isShortcutDown()) {
            toggle(row);
            event.consume();
        } else {
            beginMove(event.isShiftDown());
        }
    }

    private void beginMove(boolean extendsRange) {
        if (!extendsRange) {
            anchor = null;
            marked.clear();
        } else if (anchor == null || marked.countProperty().get() == 0) {
            anchor = model.selectedKeyProperty().get();
        }
    }

    private void toggle(KeyRow row) {
        anchor = null;
        Key selected = model.selectedKeyProperty().get();
        if (marked.countProperty().get() == 0 && selected != null) {
            model.row(selected).ifPresent(marked::toggle);
        }
        marked.toggle(row);
        model.selectedKeyProperty().set(marked.last().map(KeyRow::key).orElse(null));
    }

    /** Extends the range, if there is one, after the operator has moved the table's own selection to the given row. */
    void movedTo(KeyRow row) {
        int from = model.shown().indexOfKey(anchor);
        int to = model.shown().indexOfKey(row.key());
        if (from >= 0 && to >= 0) {
            marked.set(model.shown().subList(Math.min(from, to), Math.max(from, to) + 1));
        }
    }

    private static Optional<KeyRow> rowAt(@Nullable Node node) {
        if (node == null) {
            return Optional.empty();
        }
        return node instanceof TableRow<?> row && row.getItem() instanceof KeyRow item
                ? Optional.of(item)
                : rowAt(node.getParent());
    }
}
