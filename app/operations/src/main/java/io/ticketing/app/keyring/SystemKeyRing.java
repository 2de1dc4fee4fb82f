package io.ticketing.app.keyring;

import io.ticketing.secret.SecretText;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** The key ring of the system that this program runs on; each asks its user by itself when it is locked. */
public final class SystemKeyRing {
    /** Long enough to type a password that somebody has to look up. */
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    private SystemKeyRing() {}

    /** That of this system, which answers in bounded time whatever happens. */
    public static KeyRing open() {
        return new TimeLimitedKeyRing(() -> ofSystem(System.getProperty("os.name")), PATIENCE);
    }

    private static KeyRing ofSystem(String name) {
        String system = name.toLowerCase(Locale.ROOT);
        if (system.startsWith("windows")) {
            return orMissing(WindowsCredentials::new);
        }
        return system.startsWith("mac") ? orMissing(MacKeychain::new) : orMissing(SecretService::new);
    }

    /** The system's library is looked for when the program runs: it can be missing, and everything else goes on. */
    private static KeyRing orMissing(Supplier<KeyRing> ring) {
        try {
            return ring.get();
        } catch (IllegalArgumentException | UnsupportedOperationException missing) {
            return new Missing(new KeyRingFailure(KeyRingFailure.Kind.MISSING, String.valueOf(missing.getMessage())));
        }
    }

    /** Where there is none. */
    private record Missing(KeyRingFailure trouble) implements KeyRing {
        @Override
        public KeyRingLookup read(SecretId entry) {
            return new KeyRingLookup.Failed(trouble);
        }

        @Override
        public Optional<KeyRingFailure> write(SecretId entry, SecretText secret) {
            return Optional.of(trouble);
        }

        @Override
        public Optional<KeyRingFailure> remove(SecretId entry) {
            return Optional.of(trouble);
        }
    }
}
