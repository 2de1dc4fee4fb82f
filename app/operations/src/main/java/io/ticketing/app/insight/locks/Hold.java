package io.ticketing.app.insight.locks;

import io.ticketing.app.insight.client.Client;
import io.ticketing.observer.ObservedEvent;

/** A grant that has not ended yet, and the client that received it. */
public record Hold(ObservedEvent grant, Client client) {
    @Override
    public Client client() {
        return client.current();
    }
}
