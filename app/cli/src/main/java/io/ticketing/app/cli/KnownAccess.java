package io.ticketing.app.cli;

import io.ticketing.app.settings.Profile;
import io.ticketing.app.settings.Profiles;
import io.ticketing.app.settings.SettingsFile;
import io.ticketing.app.state.Target;
import io.ticketing.protocol.HostPort;
import io.ticketing.tls.ClientTls;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** How the console has saved the servers that a command names by their addresses. */
final class KnownAccess {
    private KnownAccess() {}

    /**
     * These addresses and no others, reached and marked as they are saved.
     *
     * @param typed as the options say; TLS that they ask for counts before the saved one
     * @param named all client addresses that were named, of which the target may have only some
     */
    static Target to(Target typed, List<HostPort> named) {
        return profilesIfReadable()
                .known(named)
                .flatMap(Profile::target)
                .map(saved -> like(saved, typed))
                .orElse(typed);
    }

    /** Looking at a server does no harm, whatever its marks are. */
    static Profiles profilesIfReadable() {
        Optional<SettingsFile> settings = SettingsFile.standard();
        try {
            return settings.isPresent() ? settings.get().profiles() : Profiles.NONE;
        } catch (IOException _) {
            return Profiles.NONE;
        }
    }

    /** False where the settings may hold a mark that cannot be read. */
    static boolean areMarksKnown() {
        Optional<SettingsFile> settings = SettingsFile.standard();
        try {
            if (settings.isPresent()) {
                var _ = settings.get().profiles();
            }
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** Before anything is sent: fails where the settings may hold a mark that cannot be read. */
    static void requireMarks(Function<String, RuntimeException> wrong) {
        SettingsFile.standard().ifPresent(settings -> profiles(settings, wrong));
    }

    /** The saved servers; {@code wrong} makes a failure of why they are not known. */
    static Profiles profiles(SettingsFile settings, Function<String, RuntimeException> wrong) {
        try {
            return settings.profiles();
        } catch (IOException unreadable) {
            throw wrong.apply("The saved servers and their marks cannot be read from " + settings.path() + ". "
                    + unreadable.getMessage()
                    + " Nothing was sent. Correct the file, move it away, or use the version that wrote it.");
        }
    }

    private static Target like(Target saved, Target typed) {
        return typed.observedAs(saved)
                .with(typed.tls() instanceof ClientTls.Off ? saved.tls() : typed.tls())
                .with(saved.wire())
                .with(saved.safeguards());
    }
}
