package io.ticketing.app.operations.settings.keyring;

import static org.assertj.core.api.Assertions.catchThrowable;

import io.ticketing.problem.Problem;
import io.ticketing.secret.SecretText;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** An in-memory keyring that can be made to fail. */
public final class FakeKeyring implements Keyring {
    /** The stored secrets, by the label that users would see. */
    public final Map<String, String> kept = new ConcurrentHashMap<>();

    /** The error with which every call fails, or empty if calls succeed. */
    public volatile Optional<Problem> problem = Optional.empty();

    /** Returns a store with this keyring and a token file that uses cheap key derivation parameters. */
    public TokenStore tokenStore(Path file) {
        return new TokenStore(this, file(file));
    }

    static EncryptedTokenFile file(Path path) {
        return new EncryptedTokenFile(path, new SecureRandom(), salt -> new TokenEncryption(32, 1, 1, salt));
    }

    @Override
    public Optional<SecretText> read(SecretId entry) throws IOException {
        return Optional.ofNullable(secrets().get(entry.title())).map(SecretText::of);
    }

    @Override
    public void write(SecretId entry, SecretText secret) throws IOException {
        secrets().put(entry.title(), secret.reveal());
    }

    @Override
    public void remove(SecretId entry) throws IOException {
        secrets().remove(entry.title());
    }

    private Map<String, String> secrets() throws IOException {
        if (problem.isPresent()) {
            throw new KeyringException(problem.get());
        }
        return kept;
    }

    /** Returns the message code of the error that this call throws. */
    static String codeOf(ThrowingCallable call) {
        return Problem.from(catchThrowable(call)).code();
    }
}
