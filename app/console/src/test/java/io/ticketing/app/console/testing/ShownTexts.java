package io.ticketing.app.console.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Control;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TableColumnBase;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.Tooltip;

/**
 * Collects all texts that a part of the scene presents: visible texts, tooltips and texts for screen readers.
 */
public final class ShownTexts {
    private final List<String> texts = new ArrayList<>();

    private ShownTexts() {}

    public static List<String> of(Node root) {
        ShownTexts shown = new ShownTexts();
        UiRobot.onFx(Executors.callable(() -> shown.take(root)));
        return shown.texts.stream()
                .filter(Objects::nonNull)
                .filter(text -> !text.isBlank())
                .distinct()
                .toList();
    }

    /** Returns the node and all its descendants. Use the stream only on the JavaFX thread. */
    public static Stream<Node> nodes(Node root) {
        Stream<Node> below = root instanceof Parent parent
                ? parent.getChildrenUnmodifiable().stream().flatMap(ShownTexts::nodes)
                : Stream.empty();
        return Stream.concat(Stream.of(root), below);
    }

    private void take(Node root) {
        // JavaFX gives every tab a close button with an accessible text, even if the button is never shown.
        nodes(root)
                .filter(node -> node.isVisible() || !node.getStyleClass().contains("tab-close-button"))
                .forEach(this::takeOne);
    }

    private void takeOne(Node node) {
        texts.add(node.getAccessibleText());
        texts.add(node.getAccessibleHelp());
        if (node.getProperties().get("javafx.scene.control.Tooltip") instanceof Tooltip installed) {
            texts.add(installed.getText());
        }
        if (node instanceof Labeled labeled) {
            texts.add(labeled.getText());
        }
        if (node instanceof TextInputControl input) {
            texts.add(input.getPromptText());
        }
        if (node instanceof TableView<?> table) {
            table.getColumns().forEach(this::column);
        }
        if (node instanceof Control control) {
            collectFromControl(control);
        }
    }

    private void column(TableColumnBase<?, ?> column) {
        texts.add(column.getText());
        if (column.getGraphic() != null) {
            take(column.getGraphic());
        }
    }

    private void collectFromControl(Control control) {
        if (control.getTooltip() != null) {
            texts.add(control.getTooltip().getText());
        }
        if (control.getContextMenu() != null) {
            items(control.getContextMenu().getItems());
        }
    }

    private void items(ObservableList<MenuItem> items) {
        items.forEach(item -> texts.add(item.getText()));
    }
}
