package io.ticketing.app.drills.faults;

import io.ticketing.app.operations.platform.words.Texts;
import java.util.Locale;

/** The faults that a drill injects into the leader, or that the console injects into any node. */
public enum Fault {
    /** The leader transfers leadership in an orderly way. */
    TRANSFER("transfer"),
    /** The leader is stopped with SIGTERM, and later restarted. */
    SIGTERM("sigterm"),
    /** The leader is killed with SIGKILL, and later restarted. */
    SIGKILL("sigkill"),
    /** The leader is paused with SIGSTOP for longer than any lease of the drill, and then resumed. */
    PAUSE("pause"),
    /** The leader is cut off from the other nodes and from its clients. */
    CUT("cut"),
    /** The leader is cut off from the other nodes. Clients can still reach every node. */
    CUT_PEERS("cut-peers"),
    /** The leader's messages do not reach the other nodes, but theirs reach the leader. */
    CUT_SENDING("cut-sending"),
    /** The other nodes' messages do not reach the leader, but the leader's reach them. */
    CUT_HEARING("cut-hearing"),
    /** Clients cannot reach the leader. The nodes still reach each other. */
    CUT_CLIENTS("cut-clients"),
    /** The leader and one follower, or two other nodes, cannot reach each other. All other links work. */
    CUT_LINK("cut-link"),
    /** The traffic between the leader and the other nodes is delayed in each direction. */
    SLOW_NETWORK("slow-network"),
    /** Each disk flush of the leader takes 300 ms longer. */
    SLOW_DISK("slow-disk"),
    /** Each disk write of the leader fails. */
    FULL_DISK("full-disk"),
    /** The operator causes the fault manually. */
    BY_HAND("by-hand");

    private final String label;

    Fault(String label) {
        this.label = label;
    }

    /** Returns whether the fault cuts or delays traffic, for which the cluster must run behind proxies. */
    public boolean isNetworkFault() {
        return switch (this) {
            case CUT, CUT_PEERS, CUT_SENDING, CUT_HEARING, CUT_CLIENTS, CUT_LINK, SLOW_NETWORK -> true;
            case TRANSFER, SIGTERM, SIGKILL, PAUSE, SLOW_DISK, FULL_DISK, BY_HAND -> false;
        };
    }

    /**
     * Returns whether the fault makes a disk slow or full, for which the node must run with the {@code FaultyDisk}
     * agent.
     */
    public boolean isDiskFault() {
        return this == SLOW_DISK || this == FULL_DISK;
    }

    /** Returns whether the drill undoes the fault after a while. */
    public boolean isUndone() {
        return switch (this) {
            case SIGTERM,
                    SIGKILL,
                    PAUSE,
                    SLOW_DISK,
                    FULL_DISK,
                    CUT,
                    CUT_PEERS,
                    CUT_SENDING,
                    CUT_HEARING,
                    CUT_CLIENTS,
                    CUT_LINK,
                    SLOW_NETWORK -> true;
            case TRANSFER, BY_HAND -> false;
        };
    }

    /**
     * Returns whether the cluster may well keep its leader and live with the fault. Such a fault need not stop the grants
     * when it begins, and can do so at any time while it lasts.
     */
    public boolean isEndured() {
        return this == CUT_LINK || this == SLOW_NETWORK;
    }

    /** Returns the fault's name on the command line. */
    public String label() {
        return label;
    }

    /** Returns an English description of the fault. */
    public String description() {
        return description(Locale.ROOT);
    }

    public String description(Locale language) {
        return Texts.forPackageOf(Fault.class).in(language).text("fault." + label);
    }

    /** Returns whether the node's process does not run during the fault. */
    public boolean halts() {
        return this == SIGKILL || this == SIGTERM || this == PAUSE;
    }
}
