package io.ticketing.server.lock;

/**
 * Identifies the request that a reply belongs to.
 *
 * @param connection the server's number for the connection, starting at 1
 * @param correlation the value that matches a reply to its request: the owner on wire 0.3, the request id on wire 0.4
 */
public record Requester(long connection, long correlation) {}
