package io.ticketing.app.keyring;

import io.ticketing.app.settings.SettingsFile;
import io.ticketing.app.settings.TokenPlace;
import io.ticketing.app.state.Tokens;
import io.ticketing.secret.SecretName;
import io.ticketing.secret.SecretText;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;

/** The tokens of saved servers, each where its profile says. Calls may wait for people. Thread-safe. */
public final class TokenSafe {
    private final KeyRing system;
    private final SealedFile file;

    /** What became of looking for the tokens of a server. */
    public sealed interface Lookup {
        /** These; none where nothing is kept. */
        record Found(Tokens tokens) implements Lookup {}

        /** They are in the file, which needs its passphrase, or a first one. */
        record Sealed(boolean isNew) implements Lookup {}

        /** Whether there are any is not known. */
        record Failed(KeyRingFailure trouble) implements Lookup {}
    }

    /** These two places. */
    public TokenSafe(KeyRing system, SealedFile file) {
        this.system = system;
        this.file = file;
    }

    /** This system's key ring, and the file beside these settings. */
    public static TokenSafe beside(SettingsFile settings) {
        return new TokenSafe(SystemKeyRing.open(), new SealedFile(settings.tokensPath(), new SecureRandom()));
    }

    /** Looks for the tokens of the server with these client addresses. */
    public Lookup find(TokenPlace place, String server) {
        if (!place.isKept()) {
            return new Lookup.Found(Tokens.NONE);
        }
        if (place == TokenPlace.FILE && !file.isOpen()) {
            return new Lookup.Sealed(!file.exists());
        }
        KeyRingLookup client = at(place).read(new SecretId(SecretName.CLIENT_TOKEN, server));
        return client instanceof KeyRingLookup.Failed(KeyRingFailure trouble)
                ? new Lookup.Failed(trouble)
                : withObserver(text(client), at(place).read(new SecretId(SecretName.OBSERVER_TOKEN, server)));
    }

    private static Lookup withObserver(String client, KeyRingLookup observer) {
        return observer instanceof KeyRingLookup.Failed(KeyRingFailure trouble)
                ? new Lookup.Failed(trouble)
                : new Lookup.Found(Tokens.of(client, text(observer)));
    }

    private static String text(KeyRingLookup reading) {
        return reading instanceof KeyRingLookup.Found(SecretText secret) ? secret.reveal() : "";
    }

    /** Opens the file of tokens, or makes one; empty, or why it stays closed. The passphrase is wiped. */
    public Optional<KeyRingFailure> open(char[] passphrase) {
        return file.open(passphrase);
    }

    /** Keeps those that there are; the other one stays as it was kept. Empty, or why they are not kept. */
    public Optional<KeyRingFailure> keep(TokenPlace place, String server, Tokens tokens) {
        return each(name -> {
            SecretText secret = secret(name, tokens);
            return secret.reveal().isEmpty() ? Optional.empty() : at(place).write(new SecretId(name, server), secret);
        });
    }

    private static SecretText secret(SecretName name, Tokens tokens) {
        byte[] bytes =
                switch (name) {
                    case CLIENT_TOKEN -> tokens.client().bytes();
                    case OBSERVER_TOKEN -> tokens.observer().bytes();
                };
        return SecretText.of(new String(bytes, StandardCharsets.UTF_8));
    }

    /** Forgets those of this server; empty, or why they may still be there. */
    public Optional<KeyRingFailure> forget(TokenPlace place, String server) {
        return each(name -> at(place).remove(new SecretId(name, server)));
    }

    private static Optional<KeyRingFailure> each(Function<SecretName, Optional<KeyRingFailure>> work) {
        return Arrays.stream(SecretName.values())
                .map(work)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private KeyRing at(TokenPlace place) {
        return place == TokenPlace.FILE ? file : system;
    }
}
