package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Dialogs;
import java.util.regex.Pattern;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.text.Font;

/**
 * A paragraph whose numbers change every second. Once it has needed an extra line, it keeps that line, so that the
 * content below it does not jump up and down.
 */
final class StableHeightLabel extends Label {
    /**
     * The paragraph may shrink if its text gets shorter by more than this many characters, which means that it lost a
     * sentence and not just a few digits.
     */
    private static final int SLACK_CHARACTERS = 24;

    /** Matches the space in a duration such as "311 ms", where a line must not break. */
    private static final Pattern SPACE_BEFORE_UNIT = Pattern.compile("(?<=\\d) (?=(ms|s|min|h)\\b)");

    private Tallest tallest = new Tallest(0, getFont(), 0, 0);

    private record Tallest(double width, Font font, int characters, double height) {}

    StableHeightLabel(String styleClass) {
        getStyleClass().add(styleClass);
        setAlignment(Pos.TOP_LEFT);
        Dialogs.wrap(this, Double.MAX_VALUE);
    }

    void showText(String sentences) {
        setText(SPACE_BEFORE_UNIT.matcher(sentences).replaceAll("\u00a0"));
    }

    @Override
    protected double computePrefHeight(double width) {
        double needed = super.computePrefHeight(width);
        if (Math.abs(width - getWidth()) >= 1) {
            return needed;
        }
        if (needed > tallest.height()
                || Math.abs(width - tallest.width()) >= 1
                || !getFont().equals(tallest.font())
                || getText().length() < tallest.characters() - SLACK_CHARACTERS) {
            tallest = new Tallest(width, getFont(), getText().length(), needed);
        }
        return tallest.height();
    }
}
