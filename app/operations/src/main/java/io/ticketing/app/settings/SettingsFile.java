package io.ticketing.app.settings;

import io.ticketing.app.state.Target;
import io.ticketing.app.words.AppProblem;
import io.ticketing.file.TextFile;
import io.ticketing.file.UserFolders;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The settings as one readable file, written as {@link WholeFile} does. Several consoles may share it. A damaged one is set
 * aside, one of a newer version is only read, and neither is overwritten. On any thread.
 */
public final class SettingsFile {
    private static final int MAX_BYTES = 16 << 20;

    private final Path path;

    /** The file at this path, which need not exist. */
    public SettingsFile(Path path) {
        this.path = path;
    }

    /** That of this user; empty for one without a home folder. */
    public static Optional<SettingsFile> standard() {
        return UserFolders.ofThisProcess().settings().map(folder -> new SettingsFile(folder.resolve("console.json")));
    }

    /** Where it is. */
    public Path path() {
        return path;
    }

    /** Where what operators do is written down: beside the settings. */
    public Path auditPath() {
        return path.resolveSibling("audit.jsonl");
    }

    /** Where tokens are kept under a passphrase: beside the settings. */
    public Path tokensPath() {
        return path.resolveSibling("tokens.sealed");
    }

    /** What became of reading. */
    public sealed interface Loaded {
        /** The settings to go on with. */
        Settings settings();

        /** Read, or none were there yet. */
        record Read(Settings settings) implements Loaded {}

        /** Not to be used as it is; the sentence says what is used instead, and what became of the file. */
        record Unreadable(Settings settings, Problem problem) implements Loaded {}
    }

    /** Reads the file. */
    public Loaded load() {
        if (!Files.exists(path)) {
            return new Loaded.Read(Settings.FIRST);
        }
        try {
            ObjectNode file = parse(path);
            return Migrations.isNewer(file)
                    ? ofNewerVersion(file)
                    : new Loaded.Read(SettingsJson.read(file, Settings.class));
        } catch (SettingsJson.Malformed malformed) {
            return setAside(freeAside(), Problem.from(malformed));
        } catch (IOException unreadable) {
            return new Loaded.Unreadable(
                    Settings.FIRST, AppProblem.of("settings.unreadable", path, Problem.from(unreadable)));
        }
    }

    /** It stays where it is: the newer console and the command line go on reading it. */
    private Loaded ofNewerVersion(ObjectNode file) {
        try {
            return new Loaded.Unreadable(Settings.FIRST.with(profiles(file)), AppProblem.of("settings.newer", path));
        } catch (SettingsJson.Malformed _) {
            return new Loaded.Unreadable(Settings.FIRST, AppProblem.of("settings.newer.unknown", path));
        }
    }

    /**
     * The saved servers as they stand there, whatever else does; none without a file. Nothing is set aside.
     *
     * @throws IOException with a sentence, if it is not known which servers are marked
     */
    public Profiles profiles() throws IOException {
        return Files.exists(path) ? profiles(parse(path)) : Profiles.NONE;
    }

    /** The file with the names of this server, if it has one. Leaves damaged settings where they are. */
    public Optional<String> namesFileOf(Target target) throws IOException {
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        ObjectNode file = parse(path);
        // Most users have no names, and their commands need not wait for all settings to be read.
        return file.path("names").isEmpty()
                ? Optional.empty()
                : Optional.of(SettingsJson.read(file, Settings.class)
                                .namesOf(target)
                                .file())
                        .filter(name -> !name.isEmpty());
    }

    private static Profiles profiles(ObjectNode file) throws SettingsJson.Malformed {
        JsonNode listed = file.path("profiles");
        if (Migrations.isNewer(file)
                && !(listed.isArray() && listed.valueStream().allMatch(SettingsFile::hasMarksInPlace))) {
            throw SettingsJson.newer();
        }
        List<Profile> profiles =
                SettingsJson.read(file, ProfileExchange.Bundle.class).profiles();
        return profiles == null ? Profiles.NONE : new Profiles(profiles);
    }

    /** A mark that a newer version keeps elsewhere must not pass for none. */
    private static boolean hasMarksInPlace(JsonNode profile) {
        return profile.at("/access/client").isString()
                && profile.at("/marks/production").isBoolean()
                && profile.at("/marks/readOnly").isBoolean();
    }

    /** The settings as they stand there; empty when there are none that this version could write. Nothing is set aside. */
    Optional<Settings> look() {
        try {
            return Optional.of(read(path));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static ObjectNode parse(Path file) throws IOException {
        return SettingsJson.parse(TextFile.bytes(file, MAX_BYTES));
    }

    private static Settings read(Path file) throws IOException {
        ObjectNode parsed = parse(file);
        if (Migrations.isNewer(parsed)) {
            throw SettingsJson.newer();
        }
        return SettingsJson.read(parsed, Settings.class);
    }

    /** A place where nothing stands: what was set aside before stays too. */
    private Path freeAside() {
        Path first = path.resolveSibling(path.getFileName() + ".aside");
        return Stream.iterate(1, number -> number + 1)
                .map(number -> number == 1 ? first : first.resolveSibling(first.getFileName() + "-" + number))
                .filter(Files::notExists)
                .findFirst()
                .orElseThrow();
    }

    private Loaded setAside(Path aside, Problem why) {
        try {
            Files.move(path, aside);
        } catch (IOException stuck) {
            return new Loaded.Unreadable(Settings.FIRST, AppProblem.of("settings.stuck", path, stuck));
        }

        Optional<Settings> backup = new SettingsFile(WholeFile.backupOf(path)).look();
        // At once, so that the command line knows the marks. A failure is told at the next change.
        backup.ifPresent(this::save);
        return backup.map(
                        settings -> new Loaded.Unreadable(settings, AppProblem.of("settings.aside.backup", why, aside)))
                .orElseGet(
                        () -> new Loaded.Unreadable(Settings.FIRST, AppProblem.of("settings.aside.new", why, aside)));
    }

    /** Writes the file, whatever stands in it; empty, or why it was not written. The old one is still whole then. */
    public Optional<Problem> save(Settings settings) {
        return write(() -> settings);
    }

    /** Likewise, but only what differs between these two: the rest stays as other consoles have saved it. */
    Optional<Problem> saveChanges(Settings before, Settings after) {
        return write(() -> Files.exists(path) ? Merge.of(before, after, read(path), Settings.class) : after);
    }

    private Optional<Problem> write(UpdateLock.Update<Settings> next) {
        try {
            return UpdateLock.locked(path, () -> {
                WholeFile.writeWithBackup(path, SettingsJson.write(next.run()), WholeFile.Readers.AS_USUAL);
                return Optional.empty();
            });
        } catch (IOException failed) {
            return Optional.of(AppProblem.of("settings.unwritten", path, Problem.from(failed)));
        }
    }
}
