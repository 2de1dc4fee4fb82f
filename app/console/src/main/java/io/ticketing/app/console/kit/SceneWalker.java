package io.ticketing.app.console.kit;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.control.TableColumnBase;
import javafx.scene.control.TableView;
import javafx.scene.control.TitledPane;
import javafx.scene.control.ToolBar;
import org.controlsfx.control.MasterDetailPane;
import org.controlsfx.control.SegmentedButton;
import org.controlsfx.control.StatusBar;
import org.controlsfx.control.textfield.CustomTextField;
import org.jspecify.annotations.Nullable;

/** Visits a node and each of its descendants once, including hidden ones. Use it only on the JavaFX thread. */
public final class SceneWalker {
    private final Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Consumer<Node> visitor;

    private SceneWalker(Consumer<Node> visitor) {
        this.visitor = visitor;
    }

    /** Passes each node to the visitor, children before their parent. */
    public static void walk(Node root, Consumer<Node> visitor) {
        new SceneWalker(visitor).visit(root);
    }

    private void visit(@Nullable Node node) {
        if (node == null || !seen.add(node)) {
            return;
        }
        unshownPartsOf(node).forEach(this::visit);
        if (node instanceof Parent parent) {
            List.copyOf(parent.getChildrenUnmodifiable()).forEach(this::visit);
        }
        visitor.accept(node);
    }

    /**
     * Returns the parts that are not children of the node until its skin exists, or while other content is shown
     * instead.
     */
    private static Stream<? extends @Nullable Node> unshownPartsOf(Node node) {
        return switch (node) {
            case SplitPane split -> split.getItems().stream();
            case MasterDetailPane pane -> Stream.of(pane.getMasterNode(), pane.getDetailNode());
            case SegmentedButton segments -> segments.getButtons().stream();
            case StatusBar bar -> Stream.concat(bar.getLeftItems().stream(), bar.getRightItems().stream());
            case ScrollPane scroll -> Stream.ofNullable(scroll.getContent());
            case TitledPane titled -> Stream.ofNullable(titled.getContent());
            case TabPane tabs -> tabs.getTabs().stream().map(Tab::getContent);
            case ToolBar bar -> bar.getItems().stream();

            case CustomTextField field -> Stream.of(field.getLeft(), field.getRight());
            case TableView<?> table ->
                Stream.concat(
                        Stream.ofNullable(table.getPlaceholder()),
                        table.getColumns().stream().map(TableColumnBase::getGraphic));
            case ListView<?> list -> Stream.ofNullable(list.getPlaceholder());
            case Labeled labeled -> Stream.ofNullable(labeled.getGraphic());
            default -> Stream.empty();
        };
    }
}
