package io.ticketing.app.settings;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.ticketing.app.state.Safeguards;

/**
 * What tells a saved server from the others.
 *
 * @param colour of its stripe
 * @param production whether people depend on it
 * @param readOnly whether the console may only look
 */
public record ProfileMarks(Colour colour, boolean production, @JsonAlias({"read-only", "read_only"}) boolean readOnly) {
    /** None. */
    public static final ProfileMarks NONE = new ProfileMarks(Colour.NONE, false, false);

    /** The colours there are; each theme has its own shade of it. */
    public enum Colour {
        NONE,
        RED,
        ORANGE,
        GREEN,
        BLUE,
        PURPLE
    }

    /** What a file leaves out is not marked. */
    @SuppressWarnings("ConstantValue")
    public ProfileMarks {
        colour = colour == null ? Colour.NONE : colour;
    }

    /** How careful one has to be. */
    public Safeguards safeguards() {
        return new Safeguards(production, readOnly);
    }

    /** With the safeguards of both. */
    ProfileMarks asCarefulAs(ProfileMarks other) {
        return new ProfileMarks(colour, production || other.production, readOnly || other.readOnly);
    }
}
