package io.ticketing.app.drills.faults.clients;

import java.time.Duration;

/** The faults that affect one client of an application. See {@code docs/fault-plans.md}. */
public enum ClientFault {
    /** A reply never reaches the client. The connection stays open. */
    LOSE_REPLY("lose-reply"),
    /** A reply reaches the client late. */
    DELAY_REPLY("delay-reply"),
    /** The client's connection is closed. If a reply starts the fault, that reply is lost. */
    CUT_CONNECTION("cut-connection"),
    /** A grant is held back for so long that its lease ends while the client works. */
    END_LEASE("end-lease"),
    /**
     * The client and its descendants are paused while it holds a lock, by default until after the lease. On a release,
     * they are paused until the next holder has finished.
     */
    PAUSE("pause-client"),
    /** For a while, the relay answers acquires with T instead of passing them on. */
    TIME_OUT("time-out"),
    /** For a while, the relay answers acquires with B instead of passing them on. */
    BUSY("busy");

    /** A fault does not wait for the end of a longer lease. */
    public static final Duration MAX_LEASE = Duration.ofMinutes(2);

    private final String label;

    ClientFault(String label) {
        this.label = label;
    }

    /** Returns the fault's name in a plan. */
    public String label() {
        return label;
    }

    /** Returns whether the user can say how long the fault lasts. */
    public boolean hasDuration() {
        return this == DELAY_REPLY || this == PAUSE || this == TIME_OUT || this == BUSY;
    }

    public boolean refusesAcquires() {
        return this == TIME_OUT || this == BUSY;
    }

    /** Returns whether an event of this kind can start the fault. */
    public boolean canStartOn(ClientEvent.Kind kind) {
        return switch (this) {
            case LOSE_REPLY, DELAY_REPLY, PAUSE -> kind != ClientEvent.Kind.ACQUIRE;
            case CUT_CONNECTION -> true;
            case TIME_OUT, BUSY -> kind == ClientEvent.Kind.ACQUIRE;
            case END_LEASE -> kind == ClientEvent.Kind.GRANT;
        };
    }
}
