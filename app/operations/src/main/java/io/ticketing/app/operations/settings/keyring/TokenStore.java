package io.ticketing.app.operations.settings.keyring;

import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.problem.Problem;
import io.ticketing.secret.SecretName;
import io.ticketing.secret.SecretText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/**
 * Stores the authentication tokens of saved servers, in the system keyring or the encrypted file, as each server's
 * profile specifies. Calls may block while the user enters a password. This class is thread-safe.
 */
public final class TokenStore {
    private final Keyring system;
    private final EncryptedTokenFile file;

    /** The result of looking up the tokens of a server. */
    public sealed interface Lookup {
        /** The lookup succeeded. The tokens are empty if none are stored. */
        record Found(Tokens tokens) implements Lookup {}

        /**
         * The token file needs its passphrase. If {@code isNew} is set, the file does not exist yet and a passphrase
         * must be chosen.
         */
        record NeedsPassphrase(boolean isNew) implements Lookup {}

        /** The lookup failed, so it is unknown whether tokens are stored. */
        record Failed(Problem problem) implements Lookup {}
    }

    public TokenStore(Keyring system, EncryptedTokenFile file) {
        this.system = system;
        this.file = file;
    }

    /** Creates a store that uses the system's keyring and the token file next to these settings. */
    public static TokenStore beside(SettingsFile settings) {
        return new TokenStore(SystemKeyring.open(), new EncryptedTokenFile(settings.tokensPath(), new SecureRandom()));
    }

    /** Looks up the tokens of the server whose profile has this identity. */
    public Lookup find(TokenStorage storage, String server) {
        if (!storage.isStored()) {
            return new Lookup.Found(Tokens.NONE);
        }
        if (storage == TokenStorage.FILE && !file.isOpen()) {
            return new Lookup.NeedsPassphrase(!file.exists());
        }
        try {
            return new Lookup.Found(Tokens.of(
                    read(storage, SecretName.CLIENT_TOKEN, server), read(storage, SecretName.OBSERVER_TOKEN, server)));
        } catch (IOException failed) {
            return new Lookup.Failed(problemOf(failed));
        }
    }

    /**
     * Returns a store with the same token file and its own access to the system's keyring. A keyring serves one call at
     * a time, so work in the background would otherwise make the user's own lookup fail.
     */
    public TokenStore forBackground() {
        return new TokenStore(SystemKeyring.open(), file);
    }

    /** Like {@link #find}, but fails instead of letting the system's keyring show a prompt. */
    public Lookup findWithoutPrompt(TokenStorage storage, String server) {
        try {
            for (SecretName name : List.of(SecretName.CLIENT_TOKEN, SecretName.OBSERVER_TOKEN)) {
                if (storage == TokenStorage.KEY_RING && !system.readsWithoutPrompt(new SecretId(name, server))) {
                    return new Lookup.Failed(AppProblem.of("keyring.locked"));
                }
            }
        } catch (IOException failed) {
            return new Lookup.Failed(problemOf(failed));
        }
        return find(storage, server);
    }

    private String read(TokenStorage storage, SecretName name, String server) throws IOException {
        return at(storage)
                .read(new SecretId(name, server))
                .map(SecretText::reveal)
                .orElse("");
    }

    /**
     * Unlocks the token file, or creates it. Returns the error if that fails. The passphrase array is overwritten with
     * zeros.
     */
    public Optional<Problem> open(char[] passphrase) {
        return runCatching(() -> file.open(passphrase));
    }

    /**
     * Stores the tokens that are not empty, and leaves any other stored token unchanged. Returns the error if that
     * fails.
     */
    public Optional<Problem> store(TokenStorage storage, String server, Tokens tokens) {
        return runCatching(() -> {
            write(
                    storage,
                    new SecretId(SecretName.CLIENT_TOKEN, server),
                    tokens.client().bytes());
            write(
                    storage,
                    new SecretId(SecretName.OBSERVER_TOKEN, server),
                    tokens.observer().bytes());
        });
    }

    private void write(TokenStorage storage, SecretId entry, byte[] token) throws IOException {
        if (token.length > 0) {
            at(storage).write(entry, SecretText.of(new String(token, StandardCharsets.UTF_8)));
        }
    }

    /** Removes this server's tokens. Returns the error if that fails, in which case the tokens may still be stored. */
    public Optional<Problem> delete(TokenStorage storage, String server) {
        return runCatching(() -> {
            for (SecretName name : List.of(SecretName.CLIENT_TOKEN, SecretName.OBSERVER_TOKEN)) {
                at(storage).remove(new SecretId(name, server));
            }
        });
    }

    private interface Work {
        void run() throws IOException;
    }

    private static Optional<Problem> runCatching(Work work) {
        try {
            work.run();
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(problemOf(failed));
        }
    }

    private static Problem problemOf(IOException failed) {
        return failed instanceof KeyringException exception
                ? exception.problem()
                : AppProblem.of("keyring.disk", Problem.from(failed));
    }

    private Keyring at(TokenStorage storage) {
        return storage == TokenStorage.FILE ? file : system;
    }
}
