package io.ticketing.app.ui.connect;

import io.ticketing.app.settings.Marks;
import io.ticketing.app.settings.Profile;
import java.util.Locale;
import java.util.Optional;

/** The style classes that give a stripe its colour, in each theme its own shade. */
public final class ProfileColours {
    private ProfileColours() {}

    /** That of a saved server; that of no colour without one. */
    public static String styleOf(Optional<Profile> profile) {
        Marks.Colour colour = profile.map(Profile::marks).map(Marks::colour).orElse(Marks.Colour.NONE);
        return "profile-" + colour.name().toLowerCase(Locale.ROOT);
    }
}
