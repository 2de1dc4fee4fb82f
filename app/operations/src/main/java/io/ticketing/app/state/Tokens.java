package io.ticketing.app.state;

import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;

/** The two secrets of a server: that of its clients and that of its observers. Never shown, never in the settings. Immutable. */
public record Tokens(ClientToken client, ObserverToken observer) {
    /** A server that asks for none. */
    public static final Tokens NONE = new Tokens(ClientToken.NONE, ObserverToken.NONE);

    /** As typed; an empty text is none. */
    public static Tokens of(String client, String observer) {
        return new Tokens(ClientToken.of(client), ObserverToken.of(observer));
    }

    /** These, and in place of each the other's, where that has one. */
    public Tokens overriddenBy(Tokens others) {
        return new Tokens(
                others.client.isNone() ? client : others.client, others.observer.isNone() ? observer : others.observer);
    }

    /** Whether there is neither. */
    public boolean isNone() {
        return client.isNone() && observer.isNone();
    }

    /** Whether there are both. */
    public boolean isBoth() {
        return !client.isNone() && !observer.isNone();
    }
}
