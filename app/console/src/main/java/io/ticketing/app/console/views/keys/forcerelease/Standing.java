package io.ticketing.app.console.views.keys.forcerelease;

/** How the listed locks compare with what the console sees now. That decides whether they can be released. */
enum Standing {
    /** At least one lock is still held with its token. */
    HELD,
    /** No lock is held with its token any more. */
    ENDED,
    /** The data is not live, so the holders that the operator saw may have changed. */
    STALE,
    /** The token was typed, and the console cannot see the key. A server that cannot be observed needs releases too. */
    BLIND,
    /** The token was typed and does not hold the key, but the server could grant it before the release arrives. */
    UNGRANTED;

    static Standing of(ReleaseList list, boolean isTyped, boolean isLive) {
        if (!isLive) {
            return isTyped ? BLIND : STALE;
        }
        if (list.held() > 0) {
            return HELD;
        }
        return isTyped ? UNGRANTED : ENDED;
    }

    boolean isLive() {
        return this != STALE && this != BLIND;
    }

    boolean allowsRelease() {
        return this != STALE && this != ENDED;
    }
}
