package io.ticketing.app.operations.analysis.account;

/** Whether the holder of a wanted key leads, so that those who want the key only stand by. */
public enum HolderRole {
    /** The key is declared or known to be a leader's. */
    LEADER,
    /** Nothing tells the hold from the first term of a leader, and those who want its key have never been served. */
    FIRST_LEADER,
    /** Too little is known to rule out a leader, so no advice may take its key. */
    UNKNOWN,
    /** The holder does work that others wait for. */
    WORKER;

    /** Returns whether the waiting behind this holder is taken for that of standbys. */
    public boolean hasStandbys() {
        return this == LEADER || this == FIRST_LEADER;
    }
}
