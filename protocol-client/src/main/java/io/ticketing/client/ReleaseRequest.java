package io.ticketing.client;

import io.ticketing.protocol.KeySet;

/**
 * A request to release a lock. It has no effect unless the token is that of the current holder.
 *
 * @param keys the key, or exactly the keys of the set that was granted
 * @param fencingToken the unsigned token of the grant
 */
public record ReleaseRequest(KeySet keys, long fencingToken) {}
