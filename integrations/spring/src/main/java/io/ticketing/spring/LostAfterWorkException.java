package io.ticketing.spring;

import io.ticketing.lock.LockException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by {@code executeLocked} when its work has returned normally, but the lock had ended before its release. The
 * reason is {@code LOST}. Whatever the work has committed stays committed, so do not simply repeat it.
 */
public final class LostAfterWorkException extends LockException {
    private static final long serialVersionUID = 1L;

    private final transient @Nullable Object result;

    LostAfterWorkException(LockException loss, @Nullable Object result) {
        super("The work has run to its end. " + loss.getMessage(), loss);
        this.result = result;
    }

    /** Returns what the work returned. It is null for work without a result, and after this exception was serialized. */
    public @Nullable Object result() {
        return result;
    }
}
