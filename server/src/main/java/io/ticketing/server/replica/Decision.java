package io.ticketing.server.replica;

import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.Grantee;
import org.jspecify.annotations.Nullable;

/**
 * A change of holder that the leader has decided. Refusals and queue changes are not decisions, because they change no
 * replicated state.
 */
public sealed interface Decision {
    KeySet keys();

    long fencingToken();

    /**
     * The keys were granted.
     *
     * @param fencingToken an unsigned token that is higher than all earlier ones
     * @param owner the unsigned id that the client sent with its acquire
     * @param leaseNanos the positive lease, which each node counts from the time it learns of the grant
     * @param grantee the client, or null if it is unknown, as in {@linkplain LogFormat#FIRST format 1}
     */
    record Granted(
            KeySet keys,
            long fencingToken,
            long owner,
            long leaseNanos,
            @Nullable Grantee grantee) implements Decision {}

    /**
     * A grant has ended: it was released, expired, or was taken back because it never reached its client. This decision
     * changes nothing unless the fencing token is still current. The specification's Expire command is this decision
     * with {@link Cause#EXPIRED}.
     */
    record Ended(KeySet keys, long fencingToken, Cause cause) implements Decision {}

    /** Why a grant ended. */
    enum Cause {
        RELEASED,
        EXPIRED,
        /**
         * The grant never reached its client: the reply could not be delivered, or the client's retry has replaced the
         * grant.
         */
        RETURNED
    }
}
