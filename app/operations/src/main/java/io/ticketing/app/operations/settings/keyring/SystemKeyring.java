package io.ticketing.app.operations.settings.keyring;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.time.Duration;
import java.util.Locale;

/** Opens the operating system's keyring. A locked keyring prompts the user for its password by itself. */
public final class SystemKeyring {
    /** The timeout of a keyring call. It is long enough for the user to look up and type a password. */
    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    private SystemKeyring() {}

    /** Returns this system's keyring, with a timeout on every call. */
    public static Keyring open() {
        return new TimeLimitedKeyring(() -> ofSystem(System.getProperty("os.name")), TIMEOUT);
    }

    /**
     * Loads the system's keyring library at run time. If the library is missing, only the keyring fails, and the rest
     * of the program works.
     */
    private static Keyring ofSystem(String name) throws KeyringException {
        String system = name.toLowerCase(Locale.ROOT);
        try {
            if (system.startsWith("windows")) {
                return new WindowsCredentials();
            }
            return system.startsWith("mac") ? new MacKeychain() : new SecretService();
        } catch (IllegalArgumentException | UnsupportedOperationException missing) {
            throw new KeyringException(AppProblem.of("keyring.missing", Problem.from(missing)));
        }
    }
}
