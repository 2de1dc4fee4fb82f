package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.observer.ReportedEvent;

/** A grant that has not ended yet, and the client that received it. */
public record Hold(ReportedEvent grant, Client client) {
    @Override
    public Client client() {
        return client.current();
    }
}
