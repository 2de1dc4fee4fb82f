package io.ticketing.lock;

/**
 * Thrown when a lock was not granted or was lost. {@link #reason()} shows whether a retry is safe, and the message
 * names the key and says what to do next. After {@link HeldLock#reacquire}, the reason is about the new grant, and the
 * caller may still hold the old one.
 */
public class LockException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The reasons why a lock was not granted or was lost. */
    public enum Reason {
        /** The wait ended without a grant. The caller holds nothing, so a retry is safe. */
        TIMED_OUT,
        /** The key's queue or the server is full. The caller holds nothing, so it is safe to retry later. */
        BUSY,
        /**
         * Nothing was acquired, so a retry is safe. A retry may succeed if there was no connection or no leader until
         * the wait ended, or if the reply took longer than the lease. It fails again if the client token is wrong, the
         * lease is too long for the server's protocol version, or the {@link Locks} instance was closed.
         */
        REFUSED,
        /**
         * The reply was lost. The caller holds nothing, but the key may stay held for one lease. A retry is safe, but
         * may have to wait for that lease to end.
         */
        UNKNOWN,
        /**
         * The lock ended before its holder released it, so another client may have held it in the meantime. Do not
         * simply retry: check the work that was done under the lock.
         */
        LOST
    }

    private final Reason reason;

    LockException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** Creates an exception that says more about the given one, which becomes its cause and gives it its reason. */
    protected LockException(String message, LockException cause) {
        super(message, cause);
        this.reason = cause.reason;
    }

    /** Returns why the lock was not granted or was lost. */
    public Reason reason() {
        return reason;
    }

    /** Unwraps the failure of a future into a new exception, so that the stack trace is that of the caller. */
    static LockException from(Exception wrapper) {
        if (wrapper.getCause() instanceof LockException failure) {
            return new LockException(failure.reason, String.valueOf(failure.getMessage()));
        }
        throw new IllegalStateException(wrapper);
    }
}
