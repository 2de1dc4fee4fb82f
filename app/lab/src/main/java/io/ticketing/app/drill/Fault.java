package io.ticketing.app.drill;

import io.ticketing.app.words.Texts;

/** What a drill does to the leader, or a click in the console to any node. */
public enum Fault {
    /** Leadership is handed over as planned. */
    TRANSFER("transfer"),
    /** The leader is asked to stop, and started again. */
    SIGTERM("sigterm"),
    /** The leader is ended at once, and started again. */
    SIGKILL("sigkill"),
    /** The leader is held still for longer than any lease, and goes on. */
    PAUSE("pause"),
    /** The leader and the other nodes hear nothing of each other, nor do the leader and its clients. */
    CUT("cut"),
    /** The leader and the other nodes hear nothing of each other; clients reach all of them. */
    CUT_PEERS("cut-peers"),
    /** The other nodes hear nothing of the leader, which hears them. */
    CUT_SENDING("cut-sending"),
    /** The leader hears nothing of the other nodes, which hear it. */
    CUT_HEARING("cut-hearing"),
    /** Clients do not reach the leader; the nodes reach each other. */
    CUT_CLIENTS("cut-clients"),
    /** Each flush of the leader takes 300 ms longer. */
    SLOW_DISK("slow-disk"),
    /** Each write of the leader fails. */
    FULL_DISK("full-disk"),
    /** Somebody else does something. */
    BY_HAND("by-hand");

    private final String label;

    Fault(String label) {
        this.label = label;
    }

    /** Whether it takes a network that can be cut. */
    public boolean isCut() {
        return switch (this) {
            case CUT, CUT_PEERS, CUT_SENDING, CUT_HEARING, CUT_CLIENTS -> true;
            case TRANSFER, SIGTERM, SIGKILL, PAUSE, SLOW_DISK, FULL_DISK, BY_HAND -> false;
        };
    }

    /** Whether it takes disks that can fail. */
    public boolean isOfDisk() {
        return this == SLOW_DISK || this == FULL_DISK;
    }

    /** Whether the drill undoes it after a while. */
    public boolean isUndone() {
        return switch (this) {
            case SIGTERM, SIGKILL, PAUSE, SLOW_DISK, FULL_DISK, CUT, CUT_PEERS, CUT_SENDING, CUT_HEARING, CUT_CLIENTS ->
                true;
            case TRANSFER, BY_HAND -> false;
        };
    }

    /** As it is written on a command line. */
    public String label() {
        return label;
    }

    /** What happens, in English. */
    public String words() {
        return Texts.beside(Fault.class).inEnglish().text("fault." + label);
    }
}
