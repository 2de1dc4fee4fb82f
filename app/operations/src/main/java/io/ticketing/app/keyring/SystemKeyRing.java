package io.ticketing.app.keyring;

import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;
import java.time.Duration;
import java.util.Locale;

/** The key ring of the system that this program runs on; each asks its user by itself when it is locked. */
public final class SystemKeyRing {
    /** Long enough to type a password that somebody has to look up. */
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    private SystemKeyRing() {}

    /** That of this system, which answers in bounded time whatever happens. */
    public static KeyRing open() {
        return new TimeLimitedKeyRing(() -> ofSystem(System.getProperty("os.name")), PATIENCE);
    }

    /** The system's library is looked for when the program runs: it can be missing, and everything else goes on. */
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
