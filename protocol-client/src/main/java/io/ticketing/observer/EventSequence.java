package io.ticketing.observer;

import io.ticketing.observer.proto.EventBatch;

/**
 * Tracks the sequence numbers of events, also across reconnects to the same server, and counts the events that were
 * missed.
 */
final class EventSequence {
    private String serverId = "";
    private long next;

    /**
     * Records the server's id. A changed id means that the server has restarted, so its events are requested from
     * number 1.
     */
    void setServerId(String id) {
        if (!serverId.equals(id)) {
            next = serverId.isEmpty() ? 0 : 1;
            serverId = id;
        }
    }

    /**
     * Returns the sequence number of the first event to request after a reconnect, or 0 if nothing has been received
     * yet.
     */
    long next() {
        return next;
    }

    /** Returns how many events are missing before this batch, and advances past the batch. */
    long missedBefore(EventBatch batch) {
        long missed = batch.getMissed();
        if (next != 0 && batch.getEventsCount() > 0) {
            missed = Math.max(missed, batch.getEvents(0).getSequence() - next);
        }
        if (batch.getNextSequence() != 0) {
            next = batch.getNextSequence();
        }
        return missed;
    }
}
