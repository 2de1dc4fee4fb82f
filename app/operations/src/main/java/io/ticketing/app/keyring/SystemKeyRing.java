package io.ticketing.app.keyring;

import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;
import java.time.Duration;
import java.util.Locale;

/** Opens the operating system's keyring. A locked keyring prompts the user for its password by itself. */
public final class SystemKeyRing {
    /** The timeout of a keyring call. It is long enough for the user to look up and type a password. */
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    private SystemKeyRing() {}

    /** Returns this system's keyring, with a timeout on every call. */
    public static KeyRing open() {
        return new TimeLimitedKeyRing(() -> ofSystem(System.getProperty("os.name")), PATIENCE);
    }

    /**
     * Loads the system's keyring library at run time. If the library is missing, only the keyring fails, and the rest
     * of the program works.
     */
    private static KeyRing ofSystem(String name) throws KeyRingFailure {
        String system = name.toLowerCase(Locale.ROOT);
        try {
            if (system.startsWith("windows")) {
                return new WindowsCredentials();
            }
            return system.startsWith("mac") ? new MacKeychain() : new SecretService();
        } catch (IllegalArgumentException | UnsupportedOperationException missing) {
            throw new KeyRingFailure(AppProblem.of("keyring.missing", Problem.from(missing)));
        }
    }
}
