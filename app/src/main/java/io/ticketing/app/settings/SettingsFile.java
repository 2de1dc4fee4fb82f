package io.ticketing.app.settings;

import io.ticketing.file.UserFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings as one readable file, written as {@link KeptFile} does. One that cannot be read is set aside, never
 * overwritten. On any one thread.
 */
public final class SettingsFile {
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

        /** Not to be read; those of the backup or the first ones are used, and the file stands aside or untouched. */
        record Unreadable(Settings settings, String sentence) implements Loaded {}
    }

    /** Reads the file. */
    public Loaded load() {
        if (!Files.exists(path)) {
            return new Loaded.Read(Settings.FIRST);
        }
        try {
            return read(path).<Loaded>map(Loaded.Read::new).orElseGet(() -> setAside(freeAside()));
        } catch (IOException unreadable) {
            return new Loaded.Unreadable(
                    Settings.FIRST,
                    "The settings in " + path + " cannot be read (" + unreadable + "). They are left as they are.");
        }
    }

    /** The settings as they stand there; empty when there are none to be read. Nothing is set aside. */
    public Optional<Settings> look() {
        try {
            return Files.exists(path) ? read(path) : Optional.empty();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static Optional<Settings> read(Path file) throws IOException {
        return SettingsJson.read(Files.readAllBytes(file), Settings.class);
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

    private Loaded setAside(Path aside) {
        try {
            Files.move(path, aside);
        } catch (IOException stuck) {
            return new Loaded.Unreadable(
                    Settings.FIRST,
                    "The settings file " + path + " is damaged or from a newer version, and cannot be moved: " + stuck);
        }
        String what = "The settings file is damaged or from a newer version. It stands aside as " + aside;
        return backup().map(settings -> new Loaded.Unreadable(settings, what + "; those of the last backup are used."))
                .orElseGet(() -> new Loaded.Unreadable(Settings.FIRST, what + "; new ones begin."));
    }

    private Optional<Settings> backup() {
        try {
            return read(backupPath());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private Path backupPath() {
        return KeptFile.backupOf(path);
    }

    /** Writes the file; empty, or why it was not written. The old one is still whole then. */
    public Optional<String> save(Settings settings) {
        try {
            KeptFile.write(path, SettingsJson.write(settings), KeptFile.Readers.AS_USUAL);
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of("The settings could not be written to " + path + " (" + failed
                    + "). The console goes on; what was chosen now is lost when it ends.");
        }
    }
}
