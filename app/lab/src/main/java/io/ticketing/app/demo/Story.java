package io.ticketing.app.demo;

import io.ticketing.protocol.HostPort;

/** What the demo's clients do. */
public enum Story {
    /** A believable day: {@link DemoLoad}. */
    EVERYDAY,
    /** An incident: {@link PaymentsStory}. */
    PAYMENTS;

    /** Begins it on the server at this address; closing the result ends it. */
    public AutoCloseable start(HostPort server) {
        return switch (this) {
            case EVERYDAY -> DemoLoad.start(server);
            case PAYMENTS -> new PaymentsStory(server).playOn();
        };
    }
}
