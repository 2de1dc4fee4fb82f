package io.ticketing.app.ui.kit;

import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;

/** Labels with their style classes, by what they do when room is short. On the JavaFX thread. */
public final class Labels {
    private Labels() {}

    /** One line, which is cut. */
    public static Label of(String text, String... styleClasses) {
        Label label = new Label(text);
        label.getStyleClass().addAll(styleClasses);
        return label;
    }

    /** One line that keeps its width. */
    public static Label uncut(String text, String... styleClasses) {
        Label label = of(text, styleClasses);
        label.setMinWidth(Region.USE_PREF_SIZE);
        return label;
    }

    /** As many lines as there is room for. */
    public static Label wrapped(String text, String... styleClasses) {
        Label label = of(text, styleClasses);
        label.setWrapText(true);
        return label;
    }

    /** As many lines as it needs, and no place while it has no text. */
    public static Label paragraph(String text, String... styleClasses) {
        Label label = of(text, styleClasses);
        Dialogs.wrap(label, Double.MAX_VALUE);
        return label;
    }

    /** A paragraph of this id that gets its text later. */
    public static Label note(String id, String... styleClasses) {
        Label label = paragraph("", styleClasses);
        label.setId(id);
        return label;
    }

    /** Of a view or a part of one. */
    public static Label title(String text) {
        return of(text, "strip-title");
    }

    /** The name of a control, also for a screen reader; keeps its width. */
    public static Label naming(String text, Node control, String... styleClasses) {
        Label label = uncut(text, styleClasses);
        label.setLabelFor(control);
        return label;
    }
}
