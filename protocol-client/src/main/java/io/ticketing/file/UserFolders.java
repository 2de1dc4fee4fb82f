package io.ticketing.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Locates the directories of the user who runs this process. A result is empty if the user has no home directory and no
 * variable names another one, as in a container with an arbitrary user id. The directories are not created and may not
 * exist. This class is immutable.
 */
public final class UserFolders {
    private static final String PRODUCT = "ticketing";

    private static final String USER_HOME = "user.home";

    /** Keeps the account's home directory after {@link #followHomeVariable} has replaced {@code user.home}. */
    private static final String ACCOUNT_HOME = "ticketing.account.home";

    private final String system;
    private final String userHome;
    private final String accountHome;
    private final Map<String, String> environment;

    UserFolders(Properties properties, Map<String, String> environment) {
        this.system = properties.getProperty("os.name", "");
        this.userHome = properties.getProperty(USER_HOME, "");
        this.accountHome = properties.getProperty(ACCOUNT_HOME, "");
        this.environment = environment;
    }

    /**
     * Sets {@code user.home} to {@code $HOME}, if this user can keep files there. Java takes it from the account instead,
     * and libraries such as JavaFX write there. The property applies to the whole JVM, so only the program calls this
     * method, and the library does not.
     *
     * @param isChosen whether the user has set {@code user.home}, which then stays. It is asked only if the two differ
     */
    public static void followHomeVariable(
            Properties properties, Map<String, String> environment, BooleanSupplier isChosen) {
        UserFolders folders = new UserFolders(properties, environment);
        Optional<Path> home = folders.home();
        if (home.isPresent()
                && !home.equals(absolutePath(folders.userHome))
                && canKeepFilesIn(home.get(), properties.getProperty("user.name", ""))
                && !isChosen.getAsBoolean()) {
            properties.setProperty(ACCOUNT_HOME, folders.userHome);
            properties.setProperty(USER_HOME, home.get().toString());
        }
    }

    /** Under sudo, {@code HOME} may still be the caller's. Files of root in it would lock that user out of the audit file. */
    private static boolean canKeepFilesIn(Path home, String user) {
        Path parent = home.getParent();
        if (parent != null && !Files.exists(home)) {
            return canKeepFilesIn(parent, user);
        }
        try {
            return Files.isDirectory(home)
                    && Files.isWritable(home)
                    && (!user.equals("root") || Files.getOwner(home).getName().equals(user));
        } catch (IOException unknownOwner) {
            return false;
        }
    }

    /** Returns the directories according to the environment of this process. */
    public static UserFolders ofThisProcess() {
        return of(System.getenv());
    }

    /** Returns the directories on this machine according to the given environment variables. */
    public static UserFolders of(Map<String, String> environment) {
        return new UserFolders(System.getProperties(), environment);
    }

    /**
     * Returns the absolute path that a shell uses for {@code ~}: {@code $HOME}, or else the account's home directory.
     */
    public Optional<Path> home() {
        return variable("HOME").or(() -> absolutePath(userHome));
    }

    /** Returns the directory to suggest for saving a file: the home directory, or else the working directory. */
    public Path forSaving() {
        return home().orElseGet(() -> Path.of("").toAbsolutePath());
    }

    /** Returns the directory for the settings of the desktop console, the audit file and the encrypted tokens. */
    public Optional<Path> settings() {
        return bySystem(
                () -> inVariable("APPDATA").or(() -> inHome("AppData/Roaming", "")),
                () -> inHome("Library/Application Support", ""),
                () -> inVariable("XDG_CONFIG_HOME").or(() -> inHome(".config", "")));
    }

    /** Returns the directory for the log and the stored events of the desktop console. */
    public Optional<Path> state() {
        // Nodes may keep their data in the same directory, so only the log shows that a console has used it.
        return bySystem(
                () -> inVariable("LOCALAPPDATA").or(() -> inHome("AppData/Local", "log")),
                () -> inHome("Library/Logs", "log"),
                () -> inVariable("XDG_STATE_HOME").or(() -> inHome(".local/state", "log")));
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

    private Optional<Path> bySystem(
            Supplier<Optional<Path>> windows, Supplier<Optional<Path>> mac, Supplier<Optional<Path>> other) {
        Supplier<Optional<Path>> unix = system.startsWith("Mac") ? mac : other;
        return (system.startsWith("Windows") ? windows : unix).get();
    }

    /**
     * Returns the product's directory below {@code user.home}, unless only the one in the account's home is in use.
     * Versions up to 0.4.0 wrote there whatever {@code HOME} was, and the marks of read-only servers must not vanish.
     *
     * @param sign the subdirectory that shows that the directory is in use, or an empty string for the directory itself
     */
    private Optional<Path> inHome(String below, String sign) {
        Path folder = Path.of(below, PRODUCT);
        Predicate<Path> isInUse = candidate -> Files.isDirectory(candidate.resolve(sign));
        Optional<Path> usual = absolutePath(userHome).or(this::home).map(home -> home.resolve(folder));
        Optional<Path> ofAccount = absolutePath(accountHome).map(home -> home.resolve(folder));
        return usual.filter(isInUse).or(() -> ofAccount.filter(isInUse)).or(() -> usual);
    }

    private Optional<Path> inVariable(String name) {
        return variable(name).map(folder -> folder.resolve(PRODUCT));
    }

    private Optional<Path> variable(String name) {
        return absolutePath(environment.getOrDefault(name, ""));
    }

    /**
     * Ignores a relative path, as the XDG specification demands. With such a path, the settings that mark a server as
     * read-only would depend on the working directory. The "?" that Java reports for a missing home is relative too.
     */
    private static Optional<Path> absolutePath(String text) {
        try {
            return Optional.of(Path.of(text)).filter(Path::isAbsolute);
        } catch (InvalidPathException expected) {
            return Optional.empty();
        }
    }
}
