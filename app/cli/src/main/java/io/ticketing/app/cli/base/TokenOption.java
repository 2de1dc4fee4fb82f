package io.ticketing.app.cli.base;

import io.ticketing.app.console.ConsoleSecrets;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.secret.SecretLookup;
import io.ticketing.secret.SecretName;
import io.ticketing.secret.SecretNote;
import io.ticketing.secret.SecretText;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/**
 * Reads the authentication tokens for the client and observer ports from the environment or from files. A token is
 * never passed as an argument, because other users could see it in the process list.
 */
public final class TokenOption extends CommandPart {
    @Option(
            names = "--client-token-file",
            paramLabel = "FILE",
            description = "Read the client token from this file (default: $TICKETING_CLIENT_TOKEN).")
    private @Nullable String clientTokenFile;

    @Option(
            names = "--observer-token-file",
            paramLabel = "FILE",
            description = "Read the observer token from this file (default: $TICKETING_OBSERVER_TOKEN).")
    private @Nullable String observerTokenFile;

    /** Creates the picocli mixin. */
    public TokenOption() {}

    /** Creates an instance that reads only the environment, for a command that connects only to its own server. */
    TokenOption(CommandSpec command) {
        this.spec = command;
    }

    /**
     * Returns the client and observer authentication tokens and the cluster's identity fingerprint, for the console.
     */
    public ConsoleSecrets consoleSecrets() {
        return new ConsoleSecrets(new Tokens(clientToken(), observerToken()), identity());
    }

    public ClientToken clientToken() {
        return ClientToken.of(secret(SecretName.CLIENT_TOKEN, clientTokenFile));
    }

    public ObserverToken observerToken() {
        return ObserverToken.of(secret(SecretName.OBSERVER_TOKEN, observerTokenFile));
    }

    /** Reads the observer token again, and returns empty if there is none or its file cannot be read now. */
    public Optional<ObserverToken> currentObserverToken() {
        return lookUp(SecretName.OBSERVER_TOKEN, observerTokenFile) instanceof SecretLookup.Found found
                ? Optional.of(ObserverToken.of(found.secret().reveal())).filter(token -> !token.isNone())
                : Optional.empty();
    }

    private static SecretLookup lookUp(SecretName name, @Nullable String file) {
        Map<String, String> environment = System.getenv();
        return SecretLookup.of(name, environment, SecretLookup.fileOf(name, Optional.ofNullable(file), environment));
    }

    private String secret(SecretName name, @Nullable String file) {
        return switch (lookUp(name, file)) {
            case SecretLookup.Refused(SecretNote problem) -> throw usageError(problem.toString());
            case SecretLookup.Found(SecretText secret, Optional<SecretNote> warning) -> {
                warning.ifPresent(note -> warn(note.toString()));
                yield secret.reveal();
            }
        };
    }

    /** Returns the cluster's identity fingerprint from the environment, if it is set. */
    public Optional<IdentityFingerprint> identity() {
        try {
            return IdentityFingerprint.ofVariable(System.getenv(IdentityFingerprint.VARIABLE));
        } catch (IllegalArgumentException unreadable) {
            throw usageError(IdentityFingerprint.VARIABLE + ": " + unreadable.getMessage());
        }
    }
}
