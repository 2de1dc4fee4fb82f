package io.ticketing.app.keyring;

import io.ticketing.secret.SecretText;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** A key ring in memory, which can be in trouble. */
public final class FakeKeyRing implements KeyRing {
    /** What it has, by the title that people would see. */
    public final Map<String, String> kept = new ConcurrentHashMap<>();

    /** Why it does nothing; empty while all is well. */
    public volatile Optional<KeyRingFailure> trouble = Optional.empty();

    /** A safe of this key ring and a file there, which costs nothing to open. */
    public TokenSafe safe(Path file) {
        return new TokenSafe(this, file(file));
    }

    static SealedFile file(Path path) {
        return new SealedFile(path, new SecureRandom(), salt -> new Sealing(32, 1, 1, salt));
    }

    @Override
    public KeyRingLookup read(SecretId entry) {
        if (trouble.isPresent()) {
            return new KeyRingLookup.Failed(trouble.get());
        }
        String secret = kept.get(entry.title());
        return secret == null ? new KeyRingLookup.Nothing() : new KeyRingLookup.Found(SecretText.of(secret));
    }

    @Override
    public Optional<KeyRingFailure> write(SecretId entry, SecretText secret) {
        if (trouble.isEmpty()) {
            kept.put(entry.title(), secret.reveal());
        }
        return trouble;
    }

    @Override
    public Optional<KeyRingFailure> remove(SecretId entry) {
        if (trouble.isEmpty()) {
            kept.remove(entry.title());
        }
        return trouble;
    }
}
