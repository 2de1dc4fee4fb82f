package io.ticketing.app.cli.base.connection;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.app.operations.settings.keyring.TokenStore;
import io.ticketing.app.operations.settings.keyring.TokenStore.Lookup;
import io.ticketing.observer.ObserverToken;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.ClientToken;
import java.io.Console;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A server profile saved by the console. Its authentication tokens are loaded from where the console stores them. */
public final class SavedServer {
    private final Profile profile;
    private final Target target;
    private final TokenStore tokenStore;
    private final Prompt prompt;
    private final Function<String, RuntimeException> usageError;
    private @Nullable Tokens storedTokens;

    /** Asks the user for a secret. */
    @FunctionalInterface
    @SuppressWarnings("SystemConsoleNull") // Since Java 25, System.console() again returns null without a terminal.
    interface Prompt {
        /** Reads a secret without echoing it. The result is empty if there is no terminal. */
        Optional<char[]> secret(String question);

        /** Asks at the terminal of this process, if it has one. */
        static Optional<char[]> atTerminal(String question) {
            Console console = System.console();
            return console == null || !console.isTerminal()
                    ? Optional.empty()
                    : Optional.ofNullable(console.readPassword("%s ", question));
        }
    }

    /**
     * Creates the server for a profile.
     *
     * @param usageError creates the exception to throw for an error message
     */
    SavedServer(Profile profile, TokenStore tokenStore, Prompt prompt, Function<String, RuntimeException> usageError) {
        this.profile = profile;
        this.tokenStore = tokenStore;
        this.prompt = prompt;
        this.usageError = usageError;
        this.target = profile.target()
                .orElseThrow(() -> usageError.apply("The profile " + profile.name()
                        + " has an invalid address, tunnel or fingerprint. Save it again in the console."));
        if (!profile.mayStartTunnel()) {
            throw usageError.apply("The profile " + profile.name() + " has a tunnel that you have not confirmed: "
                    + target.tunnel().text() + ". Nothing was started. Open the profile once with ticketing console"
                    + " --profile, and allow the tunnel there.");
        }
    }

    /** Returns the addresses and connection settings, without authentication tokens. */
    public Target target() {
        return target;
    }

    public ClientToken clientToken() {
        return profile.tokens() == TokenStorage.ASKED
                ? ClientToken.of(new String(ask("Client token of " + profile.name() + ":")))
                : storedTokens().client();
    }

    public ObserverToken observerToken() {
        return profile.tokens() == TokenStorage.ASKED
                ? ObserverToken.of(new String(ask("Observer token of " + profile.name() + ":")))
                : storedTokens().observer();
    }

    /** Returns the stored observer token if it was read together with the client token. It never asks the user. */
    ObserverToken observerTokenAtHand() {
        return storedTokens == null ? ObserverToken.NONE : storedTokens.observer();
    }

    private char[] ask(String question) {
        return prompt.secret(question)
                .orElseThrow(() -> usageError.apply("The profile " + profile.name()
                        + " asks for a secret, but there is no terminal to type it in. Set"
                        + " TICKETING_CLIENT_TOKEN and TICKETING_OBSERVER_TOKEN, or store the tokens in the keyring."));
    }

    private Tokens storedTokens() {
        if (storedTokens == null) {
            storedTokens = lookUp();
        }
        return storedTokens;
    }

    private Tokens lookUp() {
        return switch (tokenStore.find(profile.tokens(), profile.id())) {
            case Lookup.Found(Tokens tokens) -> tokens;
            case Lookup.Failed(Problem problem) -> throw noTokens(problem);
            case Lookup.NeedsPassphrase(boolean isNew) when isNew -> Tokens.NONE;
            case Lookup.NeedsPassphrase _ -> {
                tokenStore.open(ask("Passphrase of the token file:")).ifPresent(problem -> {
                    throw noTokens(problem);
                });
                yield lookUp();
            }
        };
    }

    private RuntimeException noTokens(Problem problem) {
        return usageError.apply("The tokens of " + profile.name() + " cannot be read. " + problem
                + " You can instead set TICKETING_CLIENT_TOKEN and TICKETING_OBSERVER_TOKEN.");
    }
}
