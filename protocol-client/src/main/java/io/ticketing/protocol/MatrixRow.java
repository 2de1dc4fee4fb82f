package io.ticketing.protocol;

/**
 * The rows of the specification's tables for acquire and release, and the two other causes of a state change. See
 * {@code docs/matrix.md}.
 */
public enum MatrixRow {
    /** An acquire of a key that is not registered is granted. */
    A1,
    /** An acquire of a key whose lease has expired takes the key over. */
    A2,
    /** An acquire of a held key with a wait of 0 times out at once. */
    A3,
    /** An acquire of a held key with a wait is queued, and is later granted or times out. */
    A4,
    /** An acquire that would exceed a limit is refused as busy. */
    A5,
    /** The holder releases a key that has waiters, and the first waiter gets it. */
    R1,
    /** The holder releases a key that has no waiters, and the key is removed. */
    R2,
    /** A release with a token other than the holder's is refused as not current. */
    R3,
    /** A release of a key that is not registered is refused as not current. */
    R4,
    /** A lease ended, and the key was taken over, passed to a waiter or removed. */
    EXPIRY,
    /** A connection closed, so its waiters were dropped and its undelivered grants were released. */
    DISCONNECT
}
