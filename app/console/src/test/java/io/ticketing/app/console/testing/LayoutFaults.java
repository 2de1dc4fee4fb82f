package io.ticketing.app.console.testing;

import io.ticketing.app.console.kit.DrawingPane;
import io.ticketing.app.console.kit.Fonts;
import io.ticketing.app.console.kit.Labels;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Slider;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumnBase;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.skin.VirtualFlow;

/**
 * Finds cut texts, overlapping controls and sideways scrolling in a window or dialog. A text may be cut only if its
 * style class says so and enough of it stays readable. Use it only on the JavaFX thread.
 */
public final class LayoutFaults {
    /** Borders and rounding may shift an edge by this many pixels. */
    private static final double TOLERANCE = 2;

    /** A text that may be cut must keep this many times its font size, which is about 12 letters. */
    private static final double READABLE_EMS = 7;

    private final Set<String> faults = new TreeSet<>();

    private LayoutFaults() {}

    /** Returns a description of each fault under the node. */
    public static Set<String> in(Node root) {
        return UiRobot.onFx(() -> find(root));
    }

    private static Set<String> find(Node root) {
        // A refresh may have changed the nodes since the last frame, and users never see them before the next layout.
        root.getScene().getRoot().applyCss();
        root.getScene().getRoot().layout();
        LayoutFaults found = new LayoutFaults();
        List<Node> nodes = visibleNodes(root).toList();
        nodes.forEach(found::checkText);
        nodes.forEach(found::checkWidths);
        List<Node> controls = nodes.stream().filter(LayoutFaults::isControl).toList();
        if (controls.isEmpty()) {
            found.faults.add("nothing to check: " + describe(root));
        }
        controls.forEach(found::checkClipping);
        found.checkOverlaps(controls.stream()
                .filter(control -> ancestors(control).noneMatch(LayoutFaults::isControl))
                .toList());
        return found.faults;
    }

    private void checkText(Node node) {
        if (node instanceof Labeled label && hasText(label) && label.isTextTruncated() && !isCutOnPurpose(label)) {
            faults.add("cut off: " + describe(node));
        }
        if (node instanceof TextField field && field.getLength() == 0 && field.getPromptText() != null) {
            Node prompt = Objects.requireNonNull(field.lookup(".text")).getParent();
            if (Fonts.width(field.getPromptText(), field.getFont())
                    > prompt.getLayoutBounds().getWidth() + TOLERANCE) {
                faults.add("prompt cut off: " + describe(node) + " '" + field.getPromptText() + "'");
            }
        }
    }

    public static boolean isCutOnPurpose(Labeled label) {
        // A menu button shows its text in an inner label.
        List<String> styles = (label.getParent() instanceof MenuButton button ? button : label).getStyleClass();
        return (styles.contains(Labels.CUT_IN_MIDDLE) || styles.contains(Labels.CUT_AT_END))
                && label.getWidth() >= READABLE_EMS * label.getFont().getSize();
    }

    private void checkWidths(Node node) {
        boolean hasBar = node instanceof ScrollBar bar && bar.getOrientation() == Orientation.HORIZONTAL;
        boolean isTooWide = node instanceof TableView<?> table
                && table.getVisibleLeafColumns().stream()
                                .mapToDouble(TableColumnBase::getWidth)
                                .sum()
                        > table.getWidth() + TOLERANCE;
        if (node instanceof TableCell<?, ?> cell
                && !cell.isEmpty()
                && Math.abs(cell.getWidth() - cell.getTableColumn().getWidth()) > TOLERANCE) {
            faults.add("not as wide as its column: " + describe(node));
        }
        if (hasBar || isTooWide) {
            faults.add("scrolls sideways: " + describe(node));
        }
    }

    /** Reports a control that reaches beyond what is shown. Below a scrolling ancestor, only the sides count. */
    private void checkClipping(Node control) {
        Bounds whole = inScene(control);
        Bounds shown = shownPart(control);
        boolean scrolls =
                ancestors(control).anyMatch(above -> above instanceof ScrollPane || above instanceof VirtualFlow);
        if (shown.getWidth() < whole.getWidth() - TOLERANCE
                || (!scrolls && shown.getHeight() < whole.getHeight() - TOLERANCE)) {
            faults.add("partly hidden: " + describe(control));
        }
    }

    private void checkOverlaps(List<Node> controls) {
        List<Bounds> areas = controls.stream().map(LayoutFaults::shownPart).toList();
        for (int first = 0; first < areas.size(); first++) {
            for (int second = first + 1; second < areas.size(); second++) {
                Bounds common = intersection(areas.get(first), areas.get(second));
                if (common.getWidth() > TOLERANCE && common.getHeight() > TOLERANCE) {
                    faults.add("overlap: " + describe(controls.get(first)) + " and " + describe(controls.get(second)));
                }
            }
        }
    }

    private static boolean isControl(Node node) {
        return (node instanceof Labeled label && (hasText(label) || label.getGraphic() != null))
                || node instanceof TextInputControl
                || node instanceof ComboBoxBase
                || node instanceof ChoiceBox
                || node instanceof Slider
                || node instanceof TableView
                || node instanceof ListView
                || node instanceof DrawingPane;
    }

    private static boolean hasText(Labeled label) {
        return label.getText() != null && !label.getText().isEmpty();
    }

    /** Returns the part of the node that is inside the window and that no ancestor clips. */
    private static Bounds shownPart(Node node) {
        Bounds window = new BoundingBox(
                0, 0, node.getScene().getWidth(), node.getScene().getHeight());
        return ancestors(node)
                .filter(above -> above.getClip() != null)
                .map(above -> above.localToScene(above.getClip().getBoundsInParent()))
                .reduce(intersection(inScene(node), window), LayoutFaults::intersection);
    }

    private static Bounds intersection(Bounds one, Bounds other) {
        double x = Math.max(one.getMinX(), other.getMinX());
        double y = Math.max(one.getMinY(), other.getMinY());
        return new BoundingBox(
                x,
                y,
                Math.max(0, Math.min(one.getMaxX(), other.getMaxX()) - x),
                Math.max(0, Math.min(one.getMaxY(), other.getMaxY()) - y));
    }

    private static Bounds inScene(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }

    private static Stream<Node> ancestors(Node node) {
        return Stream.<Node>iterate(node.getParent(), Objects::nonNull, Node::getParent);
    }

    /** Returns the node and its descendants, without those that are hidden. */
    public static Stream<Node> visibleNodes(Node node) {
        if (!node.isVisible() || node.getOpacity() == 0) {
            return Stream.empty();
        }
        Stream<Node> below = node instanceof Parent parent
                ? parent.getChildrenUnmodifiable().stream().flatMap(LayoutFaults::visibleNodes)
                : Stream.empty();
        return Stream.concat(Stream.of(node), below);
    }

    private static String describe(Node node) {
        String id = Stream.concat(Stream.of(node), ancestors(node))
                .map(Node::getId)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("");
        return "#" + id + (node instanceof Labeled label ? " '" + label.getText() + "'" : " " + node.getTypeSelector());
    }
}
