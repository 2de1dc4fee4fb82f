package io.ticketing.client;

import io.ticketing.protocol.KeySet;

/**
 * A request to acquire a lock.
 *
 * @param keys the key to lock; only wire protocol 0.4 allows several keys
 * @param waitSeconds how long to wait if the key is held: 0 to 65,535, or 0 to 255 on wire protocol 0.4. With 0 the
 *     server answers at once
 * @param leaseSeconds how long the lock lasts after the grant: 1 to 65,535, or 1 to 250 on wire protocol 0.4
 * @param owner any unsigned number that identifies this acquire; use a new one each time, for example from
 *     {@link OwnerSource}
 */
public record AcquireRequest(KeySet keys, int waitSeconds, int leaseSeconds, long owner) {}
