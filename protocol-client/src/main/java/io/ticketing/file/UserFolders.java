package io.ticketing.file;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Locates the directories of the user who runs this process. A result is empty if the user has no home directory and no
 * variable names another one, as in a container with an arbitrary user id. The directories are not created and may not
 * exist. This class is immutable.
 */
public final class UserFolders {
    private static final String PRODUCT = "ticketing";

    private final String system;
    private final String accountHome;
    private final Map<String, String> environment;

    UserFolders(String system, String accountHome, Map<String, String> environment) {
        this.system = system;
        this.accountHome = accountHome;
        this.environment = environment;
    }

    /** Returns the directories according to the environment of this process. */
    public static UserFolders ofThisProcess() {
        return of(System.getenv());
    }

    /** Returns the directories on this machine according to the given environment variables. */
    public static UserFolders of(Map<String, String> environment) {
        return new UserFolders(System.getProperty("os.name"), System.getProperty("user.home", ""), environment);
    }

    /**
     * Returns the absolute path that a shell uses for {@code ~}: {@code $HOME}, or else the account's home directory.
     */
    public Optional<Path> home() {
        return variable("HOME").or(this::ofAccount);
    }

    /** Returns the directory to suggest for saving a file: the home directory, or else the working directory. */
    public Path forSaving() {
        return home().orElseGet(() -> Path.of("").toAbsolutePath());
    }

    /** Returns the directory for the settings of the desktop console, the audit file and the encrypted tokens. */
    public Optional<Path> settings() {
        return bySystem(
                variable("APPDATA").or(() -> inAccount("AppData/Roaming")),
                inAccount("Library/Application Support"),
                variable("XDG_CONFIG_HOME").or(() -> inAccount(".config")));
    }

    /** Returns the directory for the log and the stored events of the desktop console. */
    public Optional<Path> state() {
        return bySystem(
                variable("LOCALAPPDATA").or(() -> inAccount("AppData/Local")),
                inAccount("Library/Logs"),
                variable("XDG_STATE_HOME").or(() -> inAccount(".local/state")));
    }

    /**
     * Returns the directory for the data of cluster nodes, which follows the same rule on every operating system. It is
     * absolute, because a node must find its data from any working directory.
     */
    public Optional<Path> nodeData() {
        return variable("XDG_STATE_HOME")
                .or(() -> home().map(home -> home.resolve(".local/state")))
                .map(folder -> folder.resolve(PRODUCT));
    }

    private Optional<Path> bySystem(Optional<Path> windows, Optional<Path> mac, Optional<Path> other) {
        Optional<Path> unix = system.startsWith("Mac") ? mac : other;
        return (system.startsWith("Windows") ? windows : unix).map(folder -> folder.resolve(PRODUCT));
    }

    /**
     * Resolves a path in the home directory that the operating system has for the user's account. That directory takes
     * precedence over {@code HOME}, so that a script that sets {@code HOME} still reads the settings that mark servers
     * as read-only.
     */
    private Optional<Path> inAccount(String below) {
        return ofAccount().or(this::home).map(home -> home.resolve(below));
    }

    /** Returns the account's home directory. Java reports "?" if there is none, which is not absolute. */
    private Optional<Path> ofAccount() {
        return absolutePath(accountHome);
    }

    private Optional<Path> variable(String name) {
        return absolutePath(environment.getOrDefault(name, ""));
    }

    /**
     * Ignores a relative path, as the XDG specification demands. With such a path, the settings that mark a server as
     * read-only would depend on the working directory.
     */
    private static Optional<Path> absolutePath(String text) {
        try {
            return Optional.of(Path.of(text)).filter(Path::isAbsolute);
        } catch (InvalidPathException expected) {
            return Optional.empty();
        }
    }
}
