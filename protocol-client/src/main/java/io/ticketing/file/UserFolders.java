package io.ticketing.file;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The folders of the user who runs this process. Each is empty for a user who has no home folder and names no other, as in a
 * container with a user number of its own. None is made, or known to exist. Immutable.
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

    /** With the environment of this process. */
    public static UserFolders ofThisProcess() {
        return of(System.getenv());
    }

    /** On this machine, with this environment. */
    public static UserFolders of(Map<String, String> environment) {
        return new UserFolders(System.getProperty("os.name"), System.getProperty("user.home", ""), environment);
    }

    /** What a shell means by {@code ~}: {@code $HOME}, or else the account's home folder. Absolute. */
    public Optional<Path> home() {
        return variable("HOME").filter(Path::isAbsolute).or(this::ofAccount);
    }

    /** Where a file is offered to be saved: the home folder, or else the working directory. */
    public Path forSaving() {
        return home().orElseGet(() -> Path.of("").toAbsolutePath());
    }

    /** Of the console's settings, the audit file and the sealed tokens. */
    public Optional<Path> settings() {
        return bySystem(
                variable("APPDATA").or(() -> inAccount("AppData/Roaming")),
                inAccount("Library/Application Support"),
                variable("XDG_CONFIG_HOME").or(() -> inAccount(".config")));
    }

    /** Of what the console writes by itself: its log and past events. */
    public Optional<Path> state() {
        return bySystem(
                variable("LOCALAPPDATA").or(() -> inAccount("AppData/Local")),
                inAccount("Library/Logs"),
                variable("XDG_STATE_HOME").or(() -> inAccount(".local/state")));
    }

    /** Of the data of cluster nodes, alike on every system. Absolute: a node must find its data from any working directory. */
    public Optional<Path> nodeData() {
        return variable("XDG_STATE_HOME")
                .filter(Path::isAbsolute)
                .or(() -> home().map(home -> home.resolve(".local/state")))
                .map(folder -> folder.resolve(PRODUCT));
    }

    private Optional<Path> bySystem(Optional<Path> windows, Optional<Path> mac, Optional<Path> other) {
        Optional<Path> unix = system.startsWith("Mac") ? mac : other;
        return (system.startsWith("Windows") ? windows : unix).map(folder -> folder.resolve(PRODUCT));
    }

    /** The account's home comes first, so that a script which sets HOME still sees which servers are read-only. */
    private Optional<Path> inAccount(String below) {
        return ofAccount().or(this::home).map(home -> home.resolve(below));
    }

    /** Java names it "?" where the system knows none. */
    private Optional<Path> ofAccount() {
        return path(accountHome).filter(Path::isAbsolute);
    }

    private Optional<Path> variable(String name) {
        return path(environment.getOrDefault(name, ""));
    }

    private static Optional<Path> path(String text) {
        try {
            return text.isBlank() ? Optional.empty() : Optional.of(Path.of(text));
        } catch (InvalidPathException expected) {
            return Optional.empty();
        }
    }
}
