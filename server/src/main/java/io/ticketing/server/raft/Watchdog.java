package io.ticketing.server.raft;

import java.util.Optional;

/**
 * Detects that Ratis is running but no longer working, since Ratis only logs some failures of its threads. It counts
 * checks rather than elapsed time, so that a paused process is not mistaken for a stuck one. This class is not
 * thread-safe.
 */
final class Watchdog {
    private final long timeoutChecks;
    private long lastMessages;
    private long lastStoredTerm;
    private long idleChecks;
    private long unstoredChecks;
    private long allowedChecks;

    Watchdog(long timeoutChecks) {
        this.timeoutChecks = timeoutChecks;
    }

    /** Allows the node to be idle for this many more checks, because Ratis may have set its timer to that time. */
    void allow(long checks) {
        allowedChecks = Math.max(checks, idleChecks == 0 ? allowedChecks - 1 : allowedChecks);
    }

    /**
     * Performs one check, and returns the reason to stop the node if Ratis is stuck.
     *
     * @param needsLeader whether the node should be hearing from a leader or else starting elections
     * @param messages the counter from {@link RaftSafetyRules#activityCount}
     * @param storedTerm the term that is on disk. A slow disk lags behind {@code term}, but it does advance
     */
    Optional<String> check(boolean needsLeader, long messages, long term, long storedTerm) {
        idleChecks = needsLeader && messages == lastMessages ? idleChecks + 1 : 0;
        unstoredChecks = term <= storedTerm || storedTerm != lastStoredTerm ? 0 : unstoredChecks + 1;
        lastStoredTerm = storedTerm;
        lastMessages = messages;
        if (unstoredChecks > timeoutChecks) {
            return failure("This node could not write its term to disk.");
        }
        return idleChecks > timeoutChecks + allowedChecks
                ? failure("This node has no leader and has stopped starting elections.")
                : Optional.empty();
    }

    private static Optional<String> failure(String what) {
        return Optional.of(what + FatalErrorHandler.AFTER_FAILURE);
    }
}
