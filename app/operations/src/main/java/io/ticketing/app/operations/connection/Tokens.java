package io.ticketing.app.operations.connection;

import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;

/**
 * The two secrets of a server: one for lock clients and one for observer connections. They are never displayed or
 * written to the settings file. This record is immutable.
 */
public record Tokens(ClientToken client, ObserverToken observer) {
    /** The tokens for a server that requires none. */
    public static final Tokens NONE = new Tokens(ClientToken.NONE, ObserverToken.NONE);

    /** Creates the tokens from user input. An empty string means no token. */
    public static Tokens of(String client, String observer) {
        return new Tokens(ClientToken.of(client), ObserverToken.of(observer));
    }

    /** Returns these tokens, with each one replaced by its counterpart in {@code others} if that is set. */
    public Tokens overriddenBy(Tokens others) {
        return new Tokens(
                others.client.isNone() ? client : others.client, others.observer.isNone() ? observer : others.observer);
    }

    /** Returns whether neither token is set. */
    public boolean isNone() {
        return client.isNone() && observer.isNone();
    }

    /** Returns whether both tokens are set. */
    public boolean isBoth() {
        return !client.isNone() && !observer.isNone();
    }
}
