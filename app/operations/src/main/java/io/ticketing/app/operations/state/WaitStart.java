package io.ticketing.app.operations.state;

/**
 * The start of a wait that its client has resumed after a restart or a failover. Instants use the local monotonic clock.
 *
 * @param request the request with which the client asked again
 * @param sequence the sequence number of the event that queued that request
 * @param sinceNanos when the client's first request was queued
 */
public record WaitStart(QueuedRequest request, long sequence, long sinceNanos) {}
