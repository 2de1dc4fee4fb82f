package io.ticketing.app.console.views.timeline;

/**
 * A labeled horizontal band of the timeline, which contains the holds and waits of one client or of one key.
 *
 * @param id identifies the lane over time, even if its name changes
 * @param name the unescaped address, owner id, key or pattern, depending on the kind
 */
record Lane(Kind kind, String id, String name) {
    enum Kind {
        /** A client, or all clients of one host. */
        ADDRESS,
        /** A client whose address is unknown. */
        OWNER,
        KEY,
        /** All keys of a pattern. */
        PATTERN
    }

    /** Creates a lane whose name never changes. */
    static Lane named(Kind kind, String name) {
        return new Lane(kind, kind + " " + name, name);
    }
}
