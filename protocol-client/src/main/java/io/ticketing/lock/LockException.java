package io.ticketing.lock;

/** A lock was not granted, or was lost. The message names the key and the next move. */
public final class LockException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** What happened, for programs. */
    public enum Reason {
        /** The wait ended without a grant. */
        TIMED_OUT,
        /** The key's queue or the server is at its limit. */
        BUSY,
        /**
         * Nothing was acquired: there was no connection or no leader until the wait ended, the client token is wrong, the lease is too
         * long for the wire or shorter than the reply took, or the {@link Locks} were closed.
         */
        REFUSED,
        /** The reply was lost. The caller holds nothing, but the key may stay taken for one lease. */
        UNKNOWN,
        /** The lock ended before its holder released it, so somebody else may have held it meanwhile. */
        LOST
    }

    private final Reason reason;

    LockException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** What happened. */
    public Reason reason() {
        return reason;
    }

    /** What a future of this package failed with, anew, so that its stack trace is that of the caller. */
    static LockException from(Exception wrapper) {
        if (wrapper.getCause() instanceof LockException failure) {
            return new LockException(failure.reason, String.valueOf(failure.getMessage()));
        }
        throw new IllegalStateException(wrapper);
    }
}
