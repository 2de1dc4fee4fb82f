package io.ticketing.app.console.kit;

import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;

/**
 * Creates styled labels. The methods differ in how the label behaves when space is short. Use this class only on the
 * JavaFX thread.
 */
public final class Labels {
    /** The style class for a key or an address that may be cut in the middle. A tooltip then shows the whole text. */
    public static final String CUT_IN_MIDDLE = "cut-in-middle";

    /** The style class for free text that may be cut at the end. A tooltip then shows the whole text. */
    public static final String CUT_AT_END = "cut-at-end";

    private Labels() {}

    /** Creates a single-line label that may be truncated. */
    public static Label of(String text, String... styleClasses) {
        Label label = new Label(text);
        label.getStyleClass().addAll(styleClasses);
        return label;
    }

    /** Creates a single-line label that is never truncated. */
    public static Label uncut(String text, String... styleClasses) {
        Label label = of(text, styleClasses);
        label.setMinWidth(Region.USE_PREF_SIZE);
        return label;
    }

    /** Creates a label that wraps over as many lines as there is space for. */
    public static Label wrapped(String text, String... styleClasses) {
        Label label = of(text, styleClasses);
        label.setWrapText(true);
        return label;
    }

    /** Creates a label that wraps over as many lines as it needs, and takes no space while it has no text. */
    public static Label paragraph(String text, String... styleClasses) {
        Label label = of(text, styleClasses);
        Dialogs.wrap(label, Double.MAX_VALUE);
        return label;
    }

    /** Creates an empty {@link #paragraph} with the given id. */
    public static Label note(String id, String... styleClasses) {
        Label label = paragraph("", styleClasses);
        label.setId(id);
        return label;
    }

    /** Creates the title of a view or of a section. */
    public static Label title(String text) {
        return of(text, "strip-title");
    }

    /** Creates the label of a control, which also names the control for screen readers. It is never truncated. */
    public static Label forControl(String text, Node control, String... styleClasses) {
        Label label = uncut(text, styleClasses);
        label.setLabelFor(control);
        return label;
    }
}
