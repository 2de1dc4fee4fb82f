package io.ticketing.app.learn.lessons.statements;

/**
 * One thing that happens to the key of a demonstration, on a simulated or a real server.
 *
 * @param actor who makes the move; empty if only time passes
 */
public record Move(Kind kind, String actor) {
    /** Long enough to read the grant, and short enough to watch the lease run out. */
    public static final int BRIEF_LEASE_SECONDS = 4;

    /** The lease ends, and the next move comes before the server's timers. */
    public static final Move LEASE_ENDS = new Move(Kind.LEASE_ENDS, "");

    /** The server's timers do what is due. */
    public static final Move TIMERS_FIRE = new Move(Kind.TIMERS_FIRE, "");

    public enum Kind {
        /** An acquire that waits if the key is held. */
        ACQUIRE,
        /** An acquire with a wait of 0. */
        TRY,
        /** A release with the actor's latest token, or else with a made-up one. */
        RELEASE,
        ACQUIRE_BRIEFLY,
        DISCONNECT,
        /** A write to a resource that checks fencing tokens. */
        WRITE,
        LEASE_ENDS,
        TIMERS_FIRE;

        public Move by(String actor) {
            return new Move(this, actor);
        }
    }
}
