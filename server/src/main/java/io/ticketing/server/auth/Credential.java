package io.ticketing.server.auth;

import io.ticketing.protocol.ClientToken;

/**
 * A client token with its name. Printing it never reveals the token.
 *
 * @param name the name that observers see, or an empty string for the unnamed token
 */
public record Credential(String name, ClientToken token) {
    /** The credential of every client of a server that asks for no token. */
    public static final Credential NONE = unnamed(ClientToken.NONE);

    public static Credential unnamed(ClientToken token) {
        return new Credential("", token);
    }

    public boolean isNamed() {
        return !name.isEmpty();
    }

    /**
     * Returns whether the two credentials certainly belong to different clients. The unnamed token may be in use by
     * anybody, and one token under two names has only been renamed.
     */
    public boolean isOtherClientThan(Credential other) {
        return isNamed() && other.isNamed() && !name.equals(other.name) && !token.equals(other.token);
    }
}
