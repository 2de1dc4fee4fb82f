package io.ticketing.server.lock;

/**
 * Identifies the request that a reply belongs to.
 *
 * @param connection the server's number for the connection, starting at 1
 * @param correlation the value that matches a reply to its request: the client's owner id in protocol version 0.3, and
 *     the request id in version 0.4
 */
public record Requester(long connection, long correlation) {}
