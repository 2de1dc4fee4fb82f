package io.ticketing.server.auth;

import io.ticketing.protocol.ClientToken;
import io.ticketing.secret.FinalLineBreak;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The client tokens that a server accepts at one moment. This class is immutable. */
public final class AcceptedTokens {
    /** Accepts the clients that have no token. */
    public static final AcceptedTokens OPEN = only(ClientToken.NONE);

    /** The unnamed token comes first, so that a name wins if the same token also has one. */
    private final List<Credential> credentials;

    private AcceptedTokens(List<Credential> credentials) {
        this.credentials = List.copyOf(credentials);
    }

    /** Accepts one unnamed token. With {@link ClientToken#NONE}, it accepts the clients that have no token. */
    public static AcceptedTokens only(ClientToken unnamed) {
        return new AcceptedTokens(List.of(Credential.unnamed(unnamed)));
    }

    /** Accepts the named tokens, and the unnamed token if there is one. It never accepts a client without a token. */
    static AcceptedTokens of(ClientToken unnamed, Collection<Credential> named) {
        List<Credential> all = new ArrayList<>();
        if (!unnamed.isNone()) {
            all.add(Credential.unnamed(unnamed));
        }
        all.addAll(named);
        return new AcceptedTokens(all);
    }

    /**
     * Returns the credential whose token a client has proved to know, with any {@link FinalLineBreak}.
     *
     * @param isProved tests the client's answer against one token, in constant time
     */
    public Optional<Credential> identify(Predicate<byte[]> isProved) {
        for (FinalLineBreak ending : FinalLineBreak.values()) {
            Optional<Credential> found = identify(ending, isProved);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** Tries every token, even after a match, so that the time taken does not reveal which one matched. */
    private Optional<Credential> identify(FinalLineBreak ending, Predicate<byte[]> isProved) {
        Credential found = null;
        for (Credential credential : credentials) {
            if (isProved.test(ending.applyTo(credential.token().bytes()))) {
                found = credential;
            }
        }
        return Optional.ofNullable(found);
    }

    /** Returns whether the token is accepted, under any name or without one. */
    public boolean accepts(ClientToken token) {
        return credentials.stream()
                .anyMatch(credential ->
                        FinalLineBreak.isSameToken(credential.token().bytes(), token.bytes()));
    }
}
