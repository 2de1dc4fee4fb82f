package io.ticketing.app.settings;

import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Profiles as a file to hand on. It holds no secret, since a profile has none. */
public final class ProfileExchange {
    /** Of the longest file that is read. */
    public static final int MAX_BYTES = 1 << 20;

    private ProfileExchange() {}

    /** The file's content. */
    record Bundle(int version, @Nullable List<Profile> profiles) {}

    /** What became of reading one. */
    public sealed interface Read {
        /** These. */
        record Found(List<Profile> profiles) implements Read {}

        /** Another file, a damaged one, or one of a newer version; the sentence says which. */
        record Unreadable(Problem problem) implements Read {}
    }

    /** As a file has them. */
    public static byte[] write(List<Profile> profiles) {
        List<Profile> toHandOn = profiles.stream().map(Profile::toHandOn).toList();
        return SettingsJson.write(new Bundle(Settings.VERSION, toHandOn));
    }

    /** Reads them. One that trusts anybody comes in as one that does not: that is for this console's user to choose. */
    public static Read read(byte[] bytes) {
        try {
            return new Read.Found(profiles(SettingsJson.parse(bytes)).all().stream()
                    .map(Profile::asImported)
                    .toList());
        } catch (SettingsJson.Malformed malformed) {
            return new Read.Unreadable(Problem.from(malformed));
        }
    }

    /** All or none: one that is left out unseen may be the one with a mark. */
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
            if (!Profiles.isWhole(listed.get(i))) {
                throw new SettingsJson.Malformed(AppProblem.of("profiles.address", (i + 1)));
            }
        }
        return new Profiles(listed);
    }
}
