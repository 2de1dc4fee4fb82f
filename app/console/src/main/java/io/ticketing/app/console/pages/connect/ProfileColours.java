package io.ticketing.app.console.pages.connect;

import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import java.util.Locale;
import java.util.Optional;

/**
 * Maps a saved server's color to the style class of the stripe that marks the server. Each theme defines its own shade
 * for the class.
 */
public final class ProfileColours {
    private ProfileColours() {}

    /** Returns the style class for a saved server, or the class for no color if there is no profile. */
    public static String styleOf(Optional<Profile> profile) {
        ProfileMarks.Colour colour =
                profile.map(Profile::marks).map(ProfileMarks::colour).orElse(ProfileMarks.Colour.NONE);
        return "profile-" + colour.name().toLowerCase(Locale.ROOT);
    }
}
