package io.ticketing.app.ui.overview;

import io.ticketing.app.ui.kit.Dialogs;
import java.util.regex.Pattern;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.text.Font;

/**
 * A paragraph whose figures change every second. Once it has needed another line it keeps that line, so that what stands below it does not
 * jump up and down.
 */
final class SteadyParagraph extends Label {
    /** A text that is shorter by more characters than this has lost a sentence, not just a few digits. */
    private static final int SLACK_CHARACTERS = 24;

    /** The first part of "311 ms" must not end a line. */
    private static final Pattern SPACE_BEFORE_UNIT = Pattern.compile("(?<=\\d) (?=(ms|s|min|h)\\b)");

    private Tallest tallest = new Tallest(0, getFont(), 0, 0);

    private record Tallest(double width, Font font, int characters, double height) {}

    SteadyParagraph(String styleClass) {
        getStyleClass().add(styleClass);
        setAlignment(Pos.TOP_LEFT);
        Dialogs.wrap(this, Double.MAX_VALUE);
    }

    void say(String sentences) {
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
