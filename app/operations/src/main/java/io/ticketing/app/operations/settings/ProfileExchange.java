package io.ticketing.app.operations.settings;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Exports and imports profiles as a file for sharing. The file contains no secrets, because profiles have none. */
public final class ProfileExchange {
    /** The maximum size of a file to import. */
    public static final int MAX_BYTES = 1 << 20;

    private ProfileExchange() {}

    /** The content of an exported file. */
    record Bundle(int version, @Nullable List<Profile> profiles) {}

    /** The result of reading an exported file. */
    public sealed interface Read {
        /**
         * The profiles were read successfully.
         *
         * @param mistakes a sentence about each part of the file that was not understood
         */
        record Found(List<Profile> profiles, List<Problem> mistakes) implements Read {}

        /**
         * The file is of another kind, is damaged, or is from a newer version. {@code problem} is the message that
         * explains which.
         */
        record Unreadable(Problem problem) implements Read {}
    }

    /** Returns the content of an export file with these profiles. */
    public static byte[] write(List<Profile> profiles) {
        List<Profile> toHandOn = profiles.stream().map(Profile::forExport).toList();
        return SettingsJson.write(new Bundle(Settings.VERSION, toHandOn));
    }

    /**
     * Reads an exported file. Insecure TLS is replaced by verified TLS, because only this console's user may turn
     * verification off. Tunnels have to be confirmed before they are used, whatever the file says.
     */
    public static Read read(byte[] bytes) {
        try {
            return found(SettingsJson.parse(bytes));
        } catch (SettingsJson.Malformed malformed) {
            return new Read.Unreadable(Problem.from(malformed));
        }
    }

    /**
     * Returns all profiles or throws. A profile that was silently skipped might be the one with a read-only or
     * production mark.
     */
    private static Read found(ObjectNode file) throws SettingsJson.Malformed {
        if (Migrations.isNewer(file)) {
            throw SettingsJson.newer();
        }
        SettingsDocument document = new SettingsDocument(file);
        List<Profile> listed =
                document.servers().orElseThrow(() -> new SettingsJson.Malformed(AppProblem.of("profiles.none")));
        if (listed.size() > Profiles.MAX) {
            throw new SettingsJson.Malformed(AppProblem.of("profiles.many", Profiles.MAX));
        }
        if (!document.serversWithoutAddress().isEmpty()) {
            throw new SettingsJson.Malformed(document.serversWithoutAddress().getFirst());
        }
        return new Read.Found(listed.stream().map(Profile::asImported).toList(), document.mistakes());
    }
}
