package io.ticketing.app.scenario;

import io.ticketing.protocol.Key;
import java.util.List;

/**
 * A registered key as it stands at one instant.
 *
 * @param holder the actor, or {@link Step.Check#NOBODY} when the key is reserved for a waiter
 * @param fencingToken unsigned; 0 without a holder
 * @param leaseLeftNanos 0 when expired or without a holder
 * @param expired whether the lease has ended and nobody has taken the key away yet
 * @param waiters in the queue's order
 */
public record KeyPicture(
        Key key, String holder, long fencingToken, long leaseLeftNanos, boolean expired, List<String> waiters) {}
