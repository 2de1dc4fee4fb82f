package io.ticketing.app.drill;


/** What a drill does to the leader. */
public enum Fault {
    /** Leadership is handed over as planned. */
    TRANSFER("transfer", "leadership is handed over"),
    /** The leader is asked to stop, and started again. */
    SIGTERM("sigterm", "the leader is stopped (SIGTERM)"),
    /** The leader is ended at once, and started again. */
    SIGKILL("sigkill", "the leader is killed (SIGKILL)"),
    /** The leader is held still for longer than any lease, and goes on. */
    PAUSE("pause", "the leader is paused (SIGSTOP)"),
    /** The leader and the other nodes hear nothing of each other, nor do the leader and its clients. */
    CUT("cut", "the leader is cut off from nodes and clients"),
    /** The leader and the other nodes hear nothing of each other; clients reach all of them. */
    CUT_PEERS("cut-peers", "the leader is cut off from the other nodes"),
    /** The other nodes hear nothing of the leader, which hears them. */
    CUT_SENDING("cut-sending", "what the leader sends to the other nodes is lost"),
    /** The leader hears nothing of the other nodes, which hear it. */
    CUT_HEARING("cut-hearing", "what the other nodes send to the leader is lost"),
    /** Clients do not reach the leader; the nodes reach each other. */
    CUT_CLIENTS("cut-clients", "the leader is cut off from its clients"),
    /** Somebody else does something. */
    BY_HAND("by-hand", "somebody does something by hand");

    private final String label;
    private final String words;

    Fault(String label, String words) {
        this.label = label;
        this.words = words;
    }

    /** Whether it takes a network that can be cut. */
    public boolean isCut() {
        return switch (this) {
            case CUT, CUT_PEERS, CUT_SENDING, CUT_HEARING, CUT_CLIENTS -> true;
            case TRANSFER, SIGTERM, SIGKILL, PAUSE, BY_HAND -> false;
        };
    }

    /** Whether the drill undoes it after a while. */
    public boolean isUndone() {
        return switch (this) {
            case SIGTERM, SIGKILL, PAUSE, CUT, CUT_PEERS, CUT_SENDING, CUT_HEARING, CUT_CLIENTS -> true;
            case TRANSFER, BY_HAND -> false;
        };
    }

    /** As it is written on a command line. */
    public String label() {
        return label;
    }

    /** What happens, for people. */
    public String words() {
        return words;
    }
}
