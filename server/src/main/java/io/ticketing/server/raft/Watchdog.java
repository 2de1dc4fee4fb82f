package io.ticketing.server.raft;

import java.util.Optional;

/**
 * Detects that Ratis is running but no longer working, since Ratis only logs some failures of its threads. It counts
 * checks rather than elapsed time, so that a paused process is not mistaken for a stuck one. This class is not
 * thread-safe.
 */
final class Watchdog {
    private final long timeoutLooks;
    private long lastMessages;
    private long idleLooks;
    private long unstoredLooks;

    Watchdog(long timeoutLooks) {
        this.timeoutLooks = timeoutLooks;
    }

    /**
     * Performs one check, and returns the reason to stop the node if Ratis is stuck.
     *
     * @param needsLeader whether the node should be hearing from a leader or else starting elections
     * @param messages the counter from {@link Participation#messages}
     * @param isTermStored whether the node's current term is on disk
     */
    Optional<String> look(boolean needsLeader, long messages, boolean isTermStored) {
        idleLooks = needsLeader && messages == lastMessages ? idleLooks + 1 : 0;
        unstoredLooks = isTermStored ? 0 : unstoredLooks + 1;
        lastMessages = messages;
        if (unstoredLooks > timeoutLooks) {
            return failure("This node could not write its term to disk.");
        }
        return idleLooks > timeoutLooks
                ? failure("This node has no leader and has stopped starting elections.")
                : Optional.empty();
    }

    private static Optional<String> failure(String what) {
        return Optional.of(what + NodeEnd.AFTER_FAILURE);
    }
}
