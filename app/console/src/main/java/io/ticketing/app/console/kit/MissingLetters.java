package io.ticketing.app.console.kit;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import javafx.beans.InvalidationListener;
import javafx.beans.property.StringProperty;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.control.Tooltip;
import javafx.scene.shape.Path;
import javafx.scene.shape.Shape;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import javafx.stage.Window;

/**
 * Shows a letter that no installed font has as its escape, in the form of {@link KeyText}. JavaFX would draw the same
 * empty box for each such letter, so that different keys would look alike. Only the texts of controls and drawings
 * change. Models, the clipboard and exported tables keep the real text. Use this class only on the JavaFX thread.
 */
public final class MissingLetters {
    /** The bundled fonts have all printable characters below this code point. */
    private static final int END_OF_LATIN = 0x17F;

    /** Unicode never assigns this code point, so it shows what a missing letter looks like. */
    private static final int NO_LETTER = 0xFFFF;

    private static final BitSet CHECKED = new BitSet();
    private static final BitSet MISSING = new BitSet();
    private static final InvalidationListener ON_TEXT = text -> escapeIn((StringProperty) text);
    private static final ListChangeListener<Node> ON_CHILDREN = change -> {
        while (change.next()) {
            List.copyOf(change.getAddedSubList()).forEach(MissingLetters::watch);
        }
    };

    private static boolean isInstalled;

    private MissingLetters() {}

    /**
     * Escapes missing letters in the labels, cells and buttons of every window, dialog, menu and tooltip from now on. A
     * text that is bound to a property cannot be replaced, so its binding must call {@link #escaped}.
     */
    public static void install() {
        if (!isInstalled) {
            isInstalled = true;
            Window.getWindows().forEach(MissingLetters::watch);
            Window.getWindows().addListener((ListChangeListener<Window>) change -> {
                while (change.next()) {
                    change.getAddedSubList().forEach(MissingLetters::watch);
                }
            });
        }
    }

    private static void watch(Window window) {
        if (window.getProperties().putIfAbsent(MissingLetters.class, true) != null) {
            return;
        }
        if (window instanceof Tooltip tooltip) {
            watch(tooltip.textProperty());
        }
        window.sceneProperty().flatMap(scene -> scene.rootProperty()).subscribe(root -> {
            if (root != null) {
                watch(root);
            }
        });
    }

    /** A node may be added to a window many times, so each listener is removed before it is added. */
    private static void watch(Node node) {
        if (node instanceof Labeled labeled) {
            watch(labeled.textProperty());
        } else if (node instanceof Text text && text.getParent() instanceof TextFlow) {
            watch(text.textProperty());
        }
        if (node instanceof Parent parent) {
            parent.getChildrenUnmodifiable().removeListener(ON_CHILDREN);
            parent.getChildrenUnmodifiable().addListener(ON_CHILDREN);
            List.copyOf(parent.getChildrenUnmodifiable()).forEach(MissingLetters::watch);
        }
    }

    private static void watch(StringProperty text) {
        text.removeListener(ON_TEXT);
        text.addListener(ON_TEXT);
        escapeIn(text);
    }

    private static void escapeIn(StringProperty property) {
        String text = property.get();
        if (!property.isBound() && text != null && hasMissingLetter(text)) {
            property.set(escaped(text));
        }
    }

    /** Returns the text with an escape in place of each letter that cannot be drawn. */
    public static String escaped(String text) {
        if (!hasMissingLetter(text)) {
            return text;
        }
        StringBuilder shown = new StringBuilder();
        text.codePoints()
                .forEach(letter -> shown.append(
                        isMissing(letter)
                                ? String.format(Locale.ROOT, "\\u{%X}", letter)
                                : Character.toString(letter)));
        return shown.toString();
    }

    /** Returns a readable text for an input field, which {@link KeyText#ofField} turns back into the key. */
    public static String forField(Key key) {
        return hasMissingLetter(key.text()) ? escaped(KeyText.escaped(key)) : KeyText.forField(key);
    }

    private static boolean hasMissingLetter(String text) {
        for (int index = 0; index < text.length(); index += Character.charCount(text.codePointAt(index))) {
            if (isMissing(text.codePointAt(index))) {
                return true;
            }
        }
        return false;
    }

    /** JavaFX has no method that says whether a letter can be drawn, so this one compares outlines. */
    private static boolean isMissing(int letter) {
        if (letter < END_OF_LATIN) {
            return false;
        }
        if (!CHECKED.get(letter)) {
            CHECKED.set(letter);
            MISSING.set(letter, outline(letter).equals(outline(NO_LETTER)));
        }
        return MISSING.get(letter);
    }

    private static String outline(int letter) {
        Text text = new Text(Character.toString(letter));
        text.setFont(Fonts.sans(Fonts.BODY_SIZE, false));
        return ((Path) Shape.union(text, new Path())).getElements().toString();
    }
}
