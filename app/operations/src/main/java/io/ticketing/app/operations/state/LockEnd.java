package io.ticketing.app.operations.state;

/**
 * How a lock of this console has ended. This record is immutable.
 *
 * @param atNanos when it ended by the local monotonic clock, or when that was noticed if the cause does not tell
 * @param releaser the address from which the release came, or empty
 * @param next who got the key from this lock, as far as that is known
 */
public record LockEnd(Cause cause, long atNanos, String releaser, RequestStatus.NextHolder next) {
    public enum Cause {
        EXPIRED,
        RELEASED,
        /** The server took the grant back, because it could not deliver it. */
        UNDELIVERED,
        /** The server restarted, and does not keep its locks. */
        RESTART,
        /** The console released the lock in order to get a new one, and did not get that. */
        HANDOVER,
        /** The key's state shows that the lock is gone, and no event has said why. */
        UNSEEN,
        /** The lock was gone when the console recalled it from the audit file. */
        WHILE_AWAY
    }

    static LockEnd of(Cause cause, long atNanos) {
        return new LockEnd(cause, atNanos, "", new RequestStatus.NextHolder.NotYetKnown());
    }

    LockEnd withNext(RequestStatus.NextHolder holder) {
        return new LockEnd(cause, atNanos, releaser, holder);
    }
}
