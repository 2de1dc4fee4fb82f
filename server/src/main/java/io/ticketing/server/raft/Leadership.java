package io.ticketing.server.raft;

/**
 * Tracks who the leader is and whether this node's log accepts proposals, and reports changes to {@link RaftEvents}.
 * The methods are synchronized so that each change is reported once and in order.
 */
final class Leadership {
    private static final int NONE = -1;

    private final RaftEvents events;
    private final int ownSlot;
    private boolean ready;
    private int leaderSlot = NONE;

    Leadership(RaftEvents events, int ownSlot) {
        this.events = events;
        this.ownSlot = ownSlot;
    }

    /** Records whether this node is a leader that is ready to accept proposals. */
    synchronized void ready(boolean now) {
        if (now == ready) {
            return;
        }
        ready = now;
        if (now) {
            leaderSlot = ownSlot;
            events.leaderReady();
        } else {
            leaderSlot = NONE;
            events.notLeader();
        }
    }

    /** Records the leader's slot, which is this node's own after it wins an election, or -1 if no leader is known. */
    synchronized void leaderIs(int slot) {
        if (ready || slot == leaderSlot) {
            return;
        }
        leaderSlot = slot;
        if (slot == ownSlot) {
            events.elected();
        } else {
            events.leaderIs(slot);
        }
    }
}
