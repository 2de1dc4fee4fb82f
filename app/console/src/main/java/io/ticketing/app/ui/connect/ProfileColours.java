package io.ticketing.app.ui.connect;

import io.ticketing.app.settings.Profile;
import io.ticketing.app.settings.ProfileMarks;
import java.util.Locale;
import java.util.Optional;

/** The style classes that give a stripe its colour, in each theme its own shade. */
public final class ProfileColours {
    private ProfileColours() {}

    /** That of a saved server; that of no colour without one. */
    public static String styleOf(Optional<Profile> profile) {
        ProfileMarks.Colour colour =
                profile.map(Profile::marks).map(ProfileMarks::colour).orElse(ProfileMarks.Colour.NONE);
        return "profile-" + colour.name().toLowerCase(Locale.ROOT);
    }
}
