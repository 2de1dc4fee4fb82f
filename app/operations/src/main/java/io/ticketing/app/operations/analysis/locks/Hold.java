package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.observer.ReportedEvent;

/**
 * A grant that has not ended yet, and the client that received it.
 *
 * @param wasTried whether its request was seen, and was not willing to wait
 */
public record Hold(ReportedEvent grant, Client client, boolean wasTried) {
    @Override
    public Client client() {
        return client.current();
    }

    public boolean isByHand() {
        return HandOwners.isByHand(grant.owner());
    }
}
