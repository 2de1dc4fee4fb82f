package io.ticketing.app.insight.blocking;

import io.ticketing.app.insight.client.Client;

/**
 * The acquires of one client for one key that were answered T or B since it last got the key. Instants are of the local monotonic clock.
 *
 * @param queued how many of the tries had waited in the queue
 * @param atFirst what had happened to the key by the first try
 */
public record FailedTries(
        Client client, long count, long queued, long firstNanos, long lastNanos, Blockage.Turnover atFirst) {
    FailedTries andAnother(boolean hadQueued, long atNanos) {
        return new FailedTries(client, count + 1, queued + (hadQueued ? 1 : 0), firstNanos, atNanos, atFirst);
    }
}
