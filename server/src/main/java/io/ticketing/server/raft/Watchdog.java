package io.ticketing.server.raft;

import java.util.Optional;

/**
 * Finds a Ratis that runs and has stopped working: it writes some failures of its threads to a log and does no more. Counts looks
 * and not time, so that a process that was paused is not taken for stuck. Pure; used by one thread.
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
     * Why the node has to end, if it has to.
     *
     * @param needsLeader whether it should hear a leader or else stand for election
     * @param messages see {@link Participation#messages}
     * @param isTermStored whether its term is on its disk
     */
    Optional<String> look(boolean needsLeader, long messages, boolean isTermStored) {
        idleLooks = needsLeader && messages == lastMessages ? idleLooks + 1 : 0;
        unstoredLooks = isTermStored ? 0 : unstoredLooks + 1;
        lastMessages = messages;
        if (unstoredLooks > timeoutLooks) {
            return failure("This node could not write its term.");
        }
        return idleLooks > timeoutLooks
                ? failure("This node hears no leader, and its elections have stopped.")
                : Optional.empty();
    }

    private static Optional<String> failure(String what) {
        return Optional.of(what + NodeEnd.AFTER_FAILURE);
    }
}
