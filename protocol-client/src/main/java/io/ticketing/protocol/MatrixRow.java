package io.ticketing.protocol;

/**
 * The rules of the lock specification: the rows of its decision tables for acquire (A1 to A5) and release (R1 to R4),
 * and the two other causes of a state change. See {@code docs/matrix.md}.
 */
public enum MatrixRow {
    /** An acquire is granted because the server has no entry for the key. */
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
    /** A release is refused as not current because the server has no entry for the key. */
    R4,
    /** A lease ended, and the key was granted to a new request, passed to a waiter or removed. */
    EXPIRY,
    /** A connection closed, so its waiters were dropped and its undelivered grants were released. */
    DISCONNECT
}
