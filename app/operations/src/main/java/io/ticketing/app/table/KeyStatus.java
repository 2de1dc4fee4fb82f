package io.ticketing.app.table;

import io.ticketing.observer.ReportedKey;
import java.util.Locale;

/** How a key stands, as far as the server has told. A countdown at 0 says so, and leaves the verdict to the server. */
public enum KeyStatus {
    /** Held, and the lease runs. */
    HELD,
    /** The countdown is at 0, or the server said that the lease ended: it waits for the server. */
    EXPIRED,
    /** Nobody holds it; its waiters wait for other keys of their sets. */
    RESERVED,
    /** The server dropped it. */
    RELEASED;

    /** Of a key that the server has; never {@link #RELEASED}. */
    public static KeyStatus of(ReportedKey state, long nowNanos) {
        if (state.holder() == null) {
            return RESERVED;
        }
        return state.isExpiredAt(nowNanos) ? EXPIRED : HELD;
    }

    /** As terminal, CSV and JSON have it, in every language. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
