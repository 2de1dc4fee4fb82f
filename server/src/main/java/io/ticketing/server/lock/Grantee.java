package io.ticketing.server.lock;

import io.ticketing.protocol.WireVersion;

/**
 * The client that a lock was granted to, as the Raft log keeps it for later leaders and processes. It is only shown to
 * observers, and no rule of the lock table depends on it.
 *
 * @param address the {@code host:port} of the connection that received the grant
 * @param tokenName the name of the client's token, or an empty string if the token has no name
 */
public record Grantee(String address, String tokenName, WireVersion wire) {}
