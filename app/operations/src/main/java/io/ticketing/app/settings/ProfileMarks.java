package io.ticketing.app.settings;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.ticketing.app.state.Safeguards;

/**
 * The marks that make a saved server stand out and protect it.
 *
 * @param colour the colour of the server's stripe
 * @param production whether it is a production server
 * @param readOnly whether the console must not send requests to it
 */
public record ProfileMarks(Colour colour, boolean production, @JsonAlias({"read-only", "read_only"}) boolean readOnly) {
    /** No colour and no safeguards. */
    public static final ProfileMarks NONE = new ProfileMarks(Colour.NONE, false, false);

    /** The available colours. Each theme has its own shade of each. */
    public enum Colour {
        NONE,
        RED,
        ORANGE,
        GREEN,
        BLUE,
        PURPLE
    }

    /** Treats a colour that is missing in the file as none. */
    @SuppressWarnings("ConstantValue")
    public ProfileMarks {
        colour = colour == null ? Colour.NONE : colour;
    }

    /** Returns the safeguards that these marks require. */
    public Safeguards safeguards() {
        return new Safeguards(production, readOnly);
    }

    /** Returns a copy that has the safeguards of both sets of marks. */
    ProfileMarks withSafeguardsOf(ProfileMarks other) {
        return new ProfileMarks(colour, production || other.production, readOnly || other.readOnly);
    }
}
