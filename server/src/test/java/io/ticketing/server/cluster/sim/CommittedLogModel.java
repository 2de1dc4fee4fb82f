package io.ticketing.server.cluster.sim;

import io.ticketing.protocol.Key;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.replica.Decision;
import io.ticketing.server.replica.Decision.Cause;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A simple model of the committed log that checks its invariants: each key has one holder, tokens increase, the starts
 * and ends of grants are consistent, and nodes at the same index have the same checksum. In silent mode it asserts
 * nothing, so that deliberate bugs must be detected from the clients' requests and replies alone.
 */
final class CommittedLogModel {
    private final Map<Key, Long> holders = new HashMap<>();
    private final Set<Long> granted = new HashSet<>();
    private final Set<Long> ended = new HashSet<>();
    private final Set<Long> expired = new HashSet<>();
    private final Map<Long, Long> checksums = new HashMap<>();
    private final boolean silent;
    private long takeoverIndex;
    private long sequence;
    private long highestToken;
    private int reclaimCount;

    CommittedLogModel(boolean silent) {
        this.silent = silent;
    }

    /** Throws an {@link AssertionError} that names the invariant if the condition is false. */
    static void require(boolean kept, String promise) {
        if (!kept) {
            throw new AssertionError(promise);
        }
    }

    void committed(LogEntry entry, long index) {
        if (!silent) {
            judge(entry, index);
        }
    }

    private void judge(LogEntry entry, long index) {
        switch (entry) {
            case LogEntry.Takeover _ -> {
                takeoverIndex = index;
                sequence = 0;
            }
            case LogEntry.Upgrade _ -> {}
            case LogEntry.Decisions decisions -> {
                if (decisions.takeoverIndex() == takeoverIndex && decisions.sequence() == sequence + 1) {
                    sequence++;
                    decisions.decisions().forEach(this::decided);
                }
            }
        }
    }

    private void decided(Decision decision) {
        switch (decision) {
            case Decision.Granted it -> granted(it);
            case Decision.Ended it -> ended(it);
        }
    }

    private void granted(Decision.Granted grant) {
        require(grant.fencingToken() > highestToken, "Tokens rise: " + grant + " after " + highestToken);
        highestToken = grant.fencingToken();
        granted.add(highestToken);
        for (Key key : grant.keys().keys()) {
            Long before = holders.put(key, grant.fencingToken());
            require(before == null, "A key has one holder: " + grant + " over " + before);
        }
    }

    private void ended(Decision.Ended end) {
        for (Key key : end.keys().keys()) {
            require(Long.valueOf(end.fencingToken()).equals(holders.remove(key)), "Only holders end: " + end);
        }
        ended.add(end.fencingToken());
        if (end.cause() == Cause.EXPIRED) {
            expired.add(end.fencingToken());
        }
    }

    /** Checks that a grant that a node reports has been committed, and has not expired on any leader. */
    void acknowledgedGrant(long token) {
        require(!expired.contains(token), "No grant is sent after its lease: " + token);
        require(silent || granted.contains(token), "A grant is answered once it is committed: " + token);
    }

    /** Checks that the grant that a retry has replaced has ended in the committed log. */
    void reclaimed(long token) {
        require(silent || ended.contains(token), "A reclaim ends the grant that it replaces: " + token);
        reclaimCount++;
    }

    int reclaimCount() {
        return reclaimCount;
    }

    /** Checks that a release that a node reports has been committed. */
    void acknowledgedRelease(long token) {
        require(silent || ended.contains(token), "A release is answered once it is committed: " + token);
    }

    void checksum(Replica.IndexedChecksum mark) {
        Long known = checksums.putIfAbsent(mark.appliedIndex(), mark.checksum());
        require(silent || known == null || known == mark.checksum(), "Equal places have equal checksums: " + mark);
    }

    /** Checks that the lock state of a node that has applied the whole log matches this model. */
    void checkReplica(Replica.Copy copy) {
        Map<Key, Long> told = new HashMap<>();
        for (InitialHolder held : copy.holders()) {
            held.keys().keys().forEach(key -> told.put(key, held.fencingToken()));
        }
        require(told.equals(holders), "A replica has the holders of the log: " + told + " for " + holders);
        require(copy.progress().highestToken() == highestToken, "A replica has the highest token of the log");
    }

    /** Checks that every lease has ended, long after the last request. */
    void nobodyHolds() {
        require(holders.isEmpty(), "Every lease ends: " + holders);
    }
}
