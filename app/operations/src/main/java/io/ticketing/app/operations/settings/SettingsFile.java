package io.ticketing.app.operations.settings;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.names.NamesFile;
import io.ticketing.app.operations.settings.names.OwnNames;
import io.ticketing.app.operations.settings.names.StoredNames;
import io.ticketing.file.FileLinks;
import io.ticketing.file.PathText;
import io.ticketing.file.TextFile;
import io.ticketing.file.UserFolders;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.InvalidValue;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores the settings in one human-readable file, which is written through {@link WholeFile}. Several consoles may
 * share the file. A damaged file is renamed unless it is linked, and a file from a newer version is only read, so
 * neither is overwritten. The methods may be called from any thread.
 */
public final class SettingsFile {
    private static final int MAX_BYTES = 16 << 20;
    private static final int MAX_MISTAKES = 5;
    private static final String COMMENTED = ".commented";

    private final Path path;

    /** Creates an instance for this path. The file need not exist. */
    public SettingsFile(Path path) {
        this.path = path;
    }

    /** Returns the current user's settings file, or empty if the user has no home directory. */
    public static Optional<SettingsFile> ofCurrentUser() {
        return UserFolders.ofThisProcess().settings().map(folder -> new SettingsFile(folder.resolve("console.json")));
    }

    public Path path() {
        return path;
    }

    /** Returns the path of the audit file, which is next to the settings. */
    public Path auditPath() {
        return path.resolveSibling("audit.jsonl");
    }

    /** Returns the path of the encrypted token file, which is next to the settings. */
    public Path tokensPath() {
        return path.resolveSibling("tokens.sealed");
    }

    /** The result of loading the settings. */
    public sealed interface Loaded {
        /** Returns the settings to use. */
        Settings settings();

        /** The file was read, or it does not exist yet. */
        record Read(Settings settings) implements Loaded {}

        /**
         * The file cannot be used as it is. The message in {@code problem} explains which settings are used instead and
         * what happened to the file.
         */
        record Unreadable(Settings settings, Problem problem) implements Loaded {}
    }

    /** Loads the settings. A damaged file is renamed unless it is linked, and its backup is used if there is one. */
    public Loaded load() {
        if (isUnwritten()) {
            return new Loaded.Read(Settings.DEFAULT);
        }
        try {
            ObjectNode file = parse(path);
            return Migrations.isNewer(file)
                    ? ofNewerVersion(file)
                    : new Loaded.Read(new SettingsDocument(file).settings());
        } catch (SettingsJson.Malformed malformed) {
            Problem why = Problem.from(malformed);
            return FileLinks.isLinked(path) ? leaveInPlace(why) : setAside(unusedPath(".aside"), why);
        } catch (IOException unreadable) {
            return new Loaded.Unreadable(
                    Settings.DEFAULT, AppProblem.of("settings.unreadable", path, Problem.from(unreadable)));
        }
    }

    /** An empty file may have been created only to be linked. With a backup beside it, it has lost its content. */
    private boolean isUnwritten() {
        return !Files.exists(path) || (FileLinks.isLinked(path) && path.toFile().length() == 0 && backup().isEmpty());
    }

    /**
     * Loads only the profiles from a file of a newer version. The file is not renamed as a damaged one would be,
     * because the newer console and the command line still read it.
     */
    private Loaded.Unreadable ofNewerVersion(ObjectNode file) {
        try {
            return new Loaded.Unreadable(Settings.DEFAULT.with(profiles(file)), AppProblem.of("settings.newer", path));
        } catch (SettingsJson.Malformed _) {
            return new Loaded.Unreadable(Settings.DEFAULT, AppProblem.of("settings.newer.unknown", path));
        }
    }

    /**
     * Reads only the saved servers, even if other settings are invalid. Returns no servers if the file does not exist.
     * A damaged file is left in place, not renamed.
     *
     * @throws IOException with a message for the user, if the servers' production and read-only marks cannot be
     *     determined
     */
    public Profiles profiles() throws IOException {
        return Files.exists(path) ? profiles(parse(path)) : Profiles.NONE;
    }

    /**
     * Returns a few sentences about what this version does not understand in the file. A file
     * that cannot be used at all gives none, because reading it fails with the reason.
     */
    public List<Problem> mistakes() {
        try {
            return mistakesIn(parse(path));
        } catch (IOException _) {
            return List.of();
        }
    }

    private List<Problem> mistakesIn(ObjectNode file) throws SettingsJson.Malformed {
        List<Problem> unknown =
                new SettingsDocument(file).mistakes().stream().distinct().toList();
        Stream<Problem> more = Stream.of(AppProblem.of("settings.mistakes.more", unknown.size() - MAX_MISTAKES, path))
                .filter(_ -> unknown.size() > MAX_MISTAKES);
        return Stream.concat(
                        unknown.stream().limit(MAX_MISTAKES).map(what -> AppProblem.of("settings.mistake", what, path)),
                        more)
                .toList();
    }

    /**
     * What a running console takes from the file.
     *
     * @param shared replaces the parts that consoles share; empty if the file cannot be used
     * @param isWritable whether the content allows this version to save changes
     */
    record Update(Optional<UnaryOperator<Settings>> shared, boolean isWritable, List<Problem> mistakes) {}

    /** Reads what other consoles or an editor have saved. A newer version's file gives only its servers. */
    Update readUpdate() {
        try {
            ObjectNode file = parse(path);
            if (Migrations.isNewer(file)) {
                Profiles profiles = profiles(file);
                return new Update(Optional.of(known -> known.with(profiles)), false, mistakesIn(file));
            }
            Settings theirs = new SettingsDocument(file).settings();
            return new Update(
                    Optional.of(known -> known.with(theirs.profiles()).withAlarms(theirs.alarms())),
                    true,
                    mistakesIn(file));
        } catch (IOException unusable) {
            return new Update(
                    Optional.empty(),
                    false,
                    List.of(AppProblem.of("settings.unreadable", path, Problem.from(unusable))));
        }
    }

    /**
     * Reads this server's table of names, and passes a sentence about each mistake in it to {@code warn}. A damaged
     * settings file gives an empty table, and is left in place.
     */
    public OwnNames readNames(Target target, Consumer<String> warn) {
        try {
            return nameSourceOf(target)
                    .filter(source -> !source.file().isEmpty())
                    .map(source -> storedNames(source, PathText.readPasted(source.file()))
                            .read(warn))
                    .orElse(OwnNames.NONE);
        } catch (InvalidValue | InvalidPathException wrong) {
            warn.accept("The table of names is ignored. " + wrong.getMessage());
            return OwnNames.NONE;
        } catch (IOException _) {
            return OwnNames.NONE;
        }
    }

    private Optional<NameSource> nameSourceOf(Target target) throws IOException {
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        ObjectNode file = parse(path);
        // Most users have configured no service names, so spare their commands the time of deserializing all settings.
        return file.path("names").isEmpty()
                ? Optional.empty()
                : Optional.of(new SettingsDocument(file).settings().namesOf(target));
    }

    StoredNames storedNames(NameSource source, Path main) {
        return new StoredNames(
                new NamesFile(main), new NamesFile(path.resolveSibling("names").resolve(source.personalFileName())));
    }

    private static Profiles profiles(ObjectNode file) throws SettingsJson.Malformed {
        JsonNode listed = file.path("profiles");
        if (Migrations.isNewer(file)
                && !(listed.isArray() && listed.valueStream().allMatch(SettingsFile::hasMarksInPlace))) {
            throw SettingsJson.newer();
        }
        return new SettingsDocument(file).servers().map(Profiles::new).orElse(Profiles.NONE);
    }

    /**
     * Returns whether a saved server's address and its production and read-only marks are where this version expects
     * them. If a newer version stores them elsewhere, the server must not appear unmarked.
     */
    private static boolean hasMarksInPlace(JsonNode profile) {
        return profile.at("/access/client").isString()
                && profile.at("/marks/production").isBoolean()
                && profile.at("/marks/readOnly").isBoolean();
    }

    /**
     * Reads the settings, or returns empty if the file is missing, damaged or from a newer version. A damaged file is
     * left in place, not renamed.
     */
    public Optional<Settings> tryRead() {
        try {
            return Optional.of(document(path).settings());
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static ObjectNode parse(Path file) throws IOException {
        return SettingsJson.parse(TextFile.bytes(file, MAX_BYTES));
    }

    private static SettingsDocument document(Path file) throws IOException {
        ObjectNode parsed = parse(file);
        if (Migrations.isNewer(parsed)) {
            throw SettingsJson.newer();
        }
        return new SettingsDocument(parsed);
    }

    /** Returns an unused path for a copy of the file, so that earlier copies are not overwritten. */
    private Path unusedPath(String suffix) {
        return numberedPaths(suffix).filter(Files::notExists).findFirst().orElseThrow();
    }

    private Stream<Path> numberedPaths(String suffix) {
        Path first = path.resolveSibling(path.getFileName() + suffix);
        return Stream.iterate(1, number -> number + 1)
                .map(number -> number == 1 ? first : first.resolveSibling(first.getFileName() + "-" + number));
    }

    /** Reads a file that is about to be rewritten. That drops its comments, so a file that has some is copied first. */
    private SettingsDocument documentToRewrite(Path file) throws IOException {
        SettingsDocument document = document(file);
        byte[] bytes = TextFile.bytes(file, MAX_BYTES);
        if (SettingsJson.hasComments(bytes) && !isCopied(file)) {
            WholeFile.writeDocument(unusedPath(COMMENTED), out -> out.write(bytes));
        }
        return document;
    }

    private boolean isCopied(Path file) throws IOException {
        for (Path copy : numberedPaths(COMMENTED).takeWhile(Files::exists).toList()) {
            if (Files.mismatch(file, copy) < 0) {
                return true;
            }
        }
        return false;
    }

    /** Other machines may share a linked file, so this machine's backup must not take its place. */
    private Loaded leaveInPlace(Problem why) {
        return backup().map(
                        settings -> new Loaded.Unreadable(settings, AppProblem.of("settings.linked.backup", path, why)))
                .orElseGet(
                        () -> new Loaded.Unreadable(Settings.DEFAULT, AppProblem.of("settings.linked.new", path, why)));
    }

    private Optional<Settings> backup() {
        return new SettingsFile(WholeFile.backupOf(path)).tryRead();
    }

    private Loaded setAside(Path aside, Problem why) {
        try {
            Files.move(path, aside);
        } catch (IOException stuck) {
            return new Loaded.Unreadable(Settings.DEFAULT, AppProblem.of("settings.stuck", path, stuck));
        }

        Optional<Settings> backup = backup();
        // Restore the backup at once, so that the command line sees the servers' production and read-only marks. A
        // failure to save is reported at the next change.
        backup.ifPresent(settings ->
                write(() -> documentToRewrite(WholeFile.backupOf(path)).with(settings)));
        return backup.map(
                        settings -> new Loaded.Unreadable(settings, AppProblem.of("settings.aside.backup", why, aside)))
                .orElseGet(
                        () -> new Loaded.Unreadable(Settings.DEFAULT, AppProblem.of("settings.aside.new", why, aside)));
    }

    /** Overwrites the file with these settings. Returns the error if that fails; the old file is then intact. */
    public Optional<Problem> save(Settings settings) {
        return write(() -> settings);
    }

    /**
     * Like {@link #save}, but writes only the differences between {@code before} and {@code after}. Changes that other
     * consoles have saved are kept, and so is everything that this version does not understand.
     */
    Optional<Problem> saveChanges(Settings before, Settings after) {
        return write(() -> {
            if (isUnwritten()) {
                return after;
            }
            SettingsDocument theirs = documentToRewrite(path);
            return theirs.with(SettingsMerge.of(before, after, theirs.settings()));
        });
    }

    private Optional<Problem> write(UpdateLock.Update<Object> next) {
        if (WholeFile.isReadOnly(path)) {
            return Optional.of(AppProblem.of("settings.readonly", path));
        }
        try {
            return UpdateLock.locked(path, () -> {
                WholeFile.writeWithBackup(path, SettingsJson.write(next.run()), WholeFile.Readers.AS_USUAL);
                return Optional.empty();
            });
        } catch (IOException failed) {
            return Optional.of(newerVersion()
                    .orElseGet(() -> AppProblem.of("settings.unwritten", path, AppProblem.ofWriting(failed))));
        }
    }

    /** Says what this version can do with the file, if that is from a newer one. */
    private Optional<Problem> newerVersion() {
        try {
            return Optional.of(parse(path))
                    .filter(Migrations::isNewer)
                    .map(file -> ofNewerVersion(file).problem());
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
