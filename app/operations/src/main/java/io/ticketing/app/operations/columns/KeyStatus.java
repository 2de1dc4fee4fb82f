package io.ticketing.app.operations.columns;

import io.ticketing.observer.ReportedKey;
import java.util.Locale;

/**
 * The status of a key for display. When a lease's countdown reaches 0, the key is shown as expired until the server
 * removes it or grants it again.
 */
public enum KeyStatus {
    /** The key is held, and its lease has not ended. */
    HELD,
    /** The lease has ended according to the countdown or the server, but the server has not removed the holder yet. */
    EXPIRED,
    /** The key has no holder, and its waiters are waiting for other keys of their sets, or for the end of the wait after a crash. */
    RESERVED,
    /** The server has removed the key. */
    RELEASED;

    /** Returns the status of a key that the server has, which is never {@link #RELEASED}. */
    public static KeyStatus of(ReportedKey state, long nowNanos) {
        if (state.holder() == null) {
            return RESERVED;
        }
        return state.isExpiredAt(nowNanos) ? EXPIRED : HELD;
    }

    /** Returns the name for the terminal, CSV and JSON, which does not depend on the language. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
