package io.ticketing.app.console.views.learn.stage;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.css.PseudoClass;
import javafx.scene.control.Labeled;
import javafx.scene.layout.Region;

/**
 * Decides when a part of the Learn view must fold something away. The zoom enlarges texts and controls, but a picture
 * gets only the room that they leave, so in a low window the zoom would shrink it.
 */
public final class Room {
    /** The state of a part that has too little height for its zoom. */
    public static final PseudoClass CRAMPED = PseudoClass.getPseudoClass("cramped");

    private static final double UNZOOMED_TEXT_SIZE = 13;
    private static final double ROOMY_HEIGHT_EMS = 50;

    private Room() {}

    /** Returns whether the part is cramped. The text of {@code gauge} must have the default size, apart from the zoom. */
    public static BooleanBinding isCramped(Region part, Labeled gauge) {
        return Bindings.createBooleanBinding(
                () -> {
                    double em = gauge.getFont().getSize();
                    return em > UNZOOMED_TEXT_SIZE && part.getHeight() < ROOMY_HEIGHT_EMS * em;
                },
                part.heightProperty(),
                gauge.fontProperty());
    }
}
