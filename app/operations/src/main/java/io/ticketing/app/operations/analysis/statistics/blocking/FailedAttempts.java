package io.ticketing.app.operations.analysis.statistics.blocking;

import io.ticketing.app.operations.analysis.client.Client;

/**
 * The acquires of one client for one key that got a T (timeout) or B (busy) reply since the client last got the key.
 * Times are from the local monotonic clock.
 *
 * @param queued how many of the attempts waited in the queue
 * @param atFirst the key's totals of grants, handovers and free time at the first attempt
 */
public record FailedAttempts(
        Client client, long count, long queued, long firstNanos, long lastNanos, Blockage.Turnover atFirst) {
    FailedAttempts plusAttempt(boolean hadQueued, long atNanos) {
        return new FailedAttempts(client, count + 1, queued + (hadQueued ? 1 : 0), firstNanos, atNanos, atFirst);
    }
}
