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
        /** The profiles were read successfully. */
        record Found(List<Profile> profiles) implements Read {}

        /**
         * The file is of another kind, is damaged, or is from a newer version. {@code problem} is the message that
         * explains which.
         */
        record Unreadable(Problem problem) implements Read {}
    }

    /** Returns the content of an export file with these profiles. */
    public static byte[] write(List<Profile> profiles) {
        List<Profile> toHandOn = profiles.stream().map(Profile::forExport).toList();
        return SettingsJson.write(new Bundle(Migrations.versionFor(new Profiles(toHandOn)), toHandOn));
    }

    /**
     * Reads an exported file. Insecure TLS is replaced by verified TLS, because only this console's user may turn
     * verification off. Tunnels have to be confirmed before they are used, whatever the file says.
     */
    public static Read read(byte[] bytes) {
        try {
            return new Read.Found(profiles(SettingsJson.parse(bytes)).all().stream()
                    .map(Profile::asImported)
                    .toList());
        } catch (SettingsJson.Malformed malformed) {
            return new Read.Unreadable(Problem.from(malformed));
        }
    }

    /**
     * Returns all profiles or throws. A profile that was silently skipped might be the one with a read-only or
     * production mark.
     */
    private static Profiles profiles(ObjectNode file) throws SettingsJson.Malformed {
        if (Migrations.isNewer(file)) {
            throw SettingsJson.newer();
        }
        List<Profile> listed = SettingsJson.read(file, Bundle.class).profiles();
        if (listed == null) {
            throw new SettingsJson.Malformed(AppProblem.of("profiles.none"));
        }
        if (listed.size() > Profiles.MAX) {
            throw new SettingsJson.Malformed(AppProblem.of("profiles.many", Profiles.MAX));
        }
        for (int i = 0; i < listed.size(); i++) {
            if (!Profiles.isComplete(listed.get(i))) {
                throw new SettingsJson.Malformed(AppProblem.of("profiles.address", (i + 1)));
            }
        }
        return new Profiles(listed);
    }
}
