package io.ticketing.app.console.kit;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ListView;
import javafx.scene.control.MultipleSelectionModel;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.TreeView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/**
 * Moves the focus into a view's filter field, and from there into the table, list or tree that it filters. Fields from
 * {@link Inputs#filter} already have this behaviour. Use this class only on the JavaFX thread.
 */
public final class FilterKeys {
    private static final String FILTER = "view-filter";

    /** A list whose first row need not be what its filter has found. */
    public interface ChoosesMatch {
        /** Selects the best match and takes the focus, unless the filter finds nothing. */
        void enterAtMatch();
    }

    private FilterKeys() {}

    /** Lets {@link #focusFilterIn} find the field. */
    public static void markAsFilter(TextField field) {
        field.getStyleClass().add(FILTER);
    }

    /** Focuses the topmost filter that the view shows, and selects its text. Returns false if there is none. */
    public static boolean focusFilterIn(Node view) {
        // A view that has just been opened has no skins and no layout yet.
        view.getScene().getRoot().applyCss();
        view.getScene().getRoot().layout();
        Optional<TextField> filter = view.lookupAll("." + FILTER).stream()
                .filter(field -> isShown(field) && !field.isDisabled())
                .min(Comparator.comparingDouble(
                        field -> field.localToScene(0, 0).getY()))
                .map(TextField.class::cast);
        filter.ifPresent(field -> {
            field.requestFocus();
            field.selectAll();
        });
        return filter.isPresent();
    }

    /**
     * Makes Enter and Down focus the list that is nearest to the field in the scene graph, and select its first row
     * unless a row is selected. If the list is empty, the focus stays in the field.
     */
    public static void leadIntoList(TextField filter) {
        filter.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if ((event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.DOWN) && !hasModifier(event)) {
                // Otherwise Enter would also press the default button of a form.
                event.consume();
                nearestLists(filter).stream()
                        .filter(FilterKeys::isShown)
                        .findFirst()
                        .ifPresent(FilterKeys::enter);
            }
        });
    }

    private static boolean hasModifier(KeyEvent event) {
        return event.isShortcutDown() || event.isAltDown() || event.isShiftDown();
    }

    private static List<Node> nearestLists(Node filter) {
        for (Parent around = filter.getParent(); around != null; around = around.getParent()) {
            List<Node> lists = listsIn(around).toList();
            if (!lists.isEmpty()) {
                return lists;
            }
        }
        return List.of();
    }

    private static Stream<Node> listsIn(Node node) {
        // A drop-down list keeps an unmanaged ListView among its children.
        if (node instanceof ChoosesMatch
                || node instanceof TableView
                || node instanceof TreeView
                || (node instanceof ListView && node.isManaged())) {
            return Stream.of(node);
        }
        return node instanceof Parent parent
                ? parent.getChildrenUnmodifiable().stream().flatMap(FilterKeys::listsIn)
                : Stream.empty();
    }

    private static boolean isShown(Node node) {
        return node.isVisible() && (node.getParent() == null || isShown(node.getParent()));
    }

    private static void enter(Node list) {
        if (list instanceof ChoosesMatch own) {
            own.enterAtMatch();
        } else if (list instanceof TableView<?> table && !table.getItems().isEmpty()) {
            enter(table, table.getSelectionModel(), 0);
            table.scrollTo(table.getSelectionModel().getSelectedIndex());
        } else if (list instanceof ListView<?> view && !view.getItems().isEmpty()) {
            enter(view, view.getSelectionModel(), 0);
            view.scrollTo(view.getSelectionModel().getSelectedIndex());
        } else if (list instanceof TreeView<?> tree && tree.getExpandedItemCount() > 0) {
            enter(tree, tree.getSelectionModel(), firstLeaf(tree));
            tree.scrollTo(tree.getSelectionModel().getSelectedIndex());
        }
    }

    private static void enter(Node list, MultipleSelectionModel<?> selection, int firstRow) {
        list.requestFocus();
        if (selection.isEmpty()) {
            selection.select(firstRow);
        }
    }

    /** Returns the first row that is not a folder, or the first row if all folders are collapsed. */
    private static int firstLeaf(TreeView<?> tree) {
        for (int row = 0; row < tree.getExpandedItemCount(); row++) {
            if (tree.getTreeItem(row).isLeaf()) {
                return row;
            }
        }
        return 0;
    }
}
