package io.ticketing.app.keyring;

import io.ticketing.app.settings.SettingsFile;
import io.ticketing.app.settings.TokenPlace;
import io.ticketing.app.state.Tokens;
import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.secret.SecretName;
import io.ticketing.secret.SecretText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Optional;

/** The tokens of saved servers, each where its profile says. Calls may wait for people. Thread-safe. */
public final class TokenStore {
    private final KeyRing system;
    private final SealedFile file;

    /** What became of looking for the tokens of a server. */
    public sealed interface Lookup {
        /** These; none where nothing is kept. */
        record Found(Tokens tokens) implements Lookup {}

        /** They are in the file, which needs its passphrase, or a first one. */
        record Sealed(boolean isNew) implements Lookup {}

        /** Whether there are any is not known. */
        record Failed(Problem problem) implements Lookup {}
    }

    /** These two places. */
    public TokenStore(KeyRing system, SealedFile file) {
        this.system = system;
        this.file = file;
    }

    /** This system's key ring, and the file beside these settings. */
    public static TokenStore beside(SettingsFile settings) {
        return new TokenStore(SystemKeyRing.open(), new SealedFile(settings.tokensPath(), new SecureRandom()));
    }

    /** Looks for the tokens of the server with these client addresses. */
    public Lookup find(TokenPlace place, String server) {
        if (!place.isKept()) {
            return new Lookup.Found(Tokens.NONE);
        }
        if (place == TokenPlace.FILE && !file.isOpen()) {
            return new Lookup.Sealed(!file.exists());
        }
        try {
            return new Lookup.Found(Tokens.of(
                    read(place, SecretName.CLIENT_TOKEN, server), read(place, SecretName.OBSERVER_TOKEN, server)));
        } catch (IOException failed) {
            return new Lookup.Failed(problemOf(failed));
        }
    }

    private String read(TokenPlace place, SecretName name, String server) throws IOException {
        return at(place)
                .read(new SecretId(name, server))
                .map(SecretText::reveal)
                .orElse("");
    }

    /** Opens the file of tokens, or makes one; empty, or why it stays closed. The passphrase is wiped. */
    public Optional<Problem> open(char[] passphrase) {
        return tried(() -> file.open(passphrase));
    }

    /** Keeps those that there are; the other one stays as it was kept. Empty, or why they are not kept. */
    public Optional<Problem> keep(TokenPlace place, String server, Tokens tokens) {
        return tried(() -> {
            write(
                    place,
                    new SecretId(SecretName.CLIENT_TOKEN, server),
                    tokens.client().bytes());
            write(
                    place,
                    new SecretId(SecretName.OBSERVER_TOKEN, server),
                    tokens.observer().bytes());
        });
    }

    private void write(TokenPlace place, SecretId entry, byte[] token) throws IOException {
        if (token.length > 0) {
            at(place).write(entry, SecretText.of(new String(token, StandardCharsets.UTF_8)));
        }
    }

    /** Forgets those of this server; empty, or why they may still be there. */
    public Optional<Problem> forget(TokenPlace place, String server) {
        return tried(() -> {
            for (SecretName name : SecretName.values()) {
                at(place).remove(new SecretId(name, server));
            }
        });
    }

    private interface Work {
        void run() throws IOException;
    }

    private static Optional<Problem> tried(Work work) {
        try {
            work.run();
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(problemOf(failed));
        }
    }

    private static Problem problemOf(IOException failed) {
        return failed instanceof KeyRingFailure failure
                ? failure.problem()
                : AppProblem.of("keyring.disk", Problem.from(failed));
    }

    private KeyRing at(TokenPlace place) {
        return place == TokenPlace.FILE ? file : system;
    }
}
