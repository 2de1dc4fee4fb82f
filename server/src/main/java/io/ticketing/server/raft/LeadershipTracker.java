package io.ticketing.server.raft;

/**
 * Tracks who the leader is and whether this node's log accepts proposals, and reports changes to {@link RaftEventListener}.
 * The methods are synchronized so that each change is reported once and in order.
 */
final class LeadershipTracker {
    private static final int NONE = -1;

    private final RaftEventListener listener;
    private final int ownSlot;
    private boolean ready;
    private int leaderSlot = NONE;

    LeadershipTracker(RaftEventListener listener, int ownSlot) {
        this.listener = listener;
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
            listener.leaderReady();
        } else {
            leaderSlot = NONE;
            listener.notLeader();
        }
    }

    /**
     * Records the leader's slot, or -1 if no leader is known. After this node wins an election, the slot is its own.
     */
    synchronized void leaderChanged(int slot) {
        if (ready || slot == leaderSlot) {
            return;
        }
        leaderSlot = slot;
        if (slot == ownSlot) {
            listener.elected();
        } else {
            listener.leaderChanged(slot);
        }
    }
}
