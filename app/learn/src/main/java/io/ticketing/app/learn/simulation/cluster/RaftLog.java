package io.ticketing.app.learn.simulation.cluster;

import io.ticketing.server.replica.LogEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** One node's Raft log. Indexes count from 1. */
final class RaftLog {
    /** Raft's order of logs: a node votes only for a candidate whose log is at least as up to date as its own. */
    static final Comparator<RaftLog> UP_TO_DATE =
            Comparator.comparingLong(RaftLog::lastTerm).thenComparingInt(RaftLog::lastIndex);

    private final List<Stored> entries = new ArrayList<>();

    private record Stored(long term, LogEntry entry) {}

    int lastIndex() {
        return entries.size();
    }

    long lastTerm() {
        return termAt(lastIndex());
    }

    private long termAt(int index) {
        return index == 0 ? 0 : entries.get(index - 1).term();
    }

    LogEntry entryAt(int index) {
        return entries.get(index - 1).entry();
    }

    void append(long term, LogEntry entry) {
        entries.add(new Stored(term, entry));
    }

    boolean matches(RaftLog other) {
        return UP_TO_DATE.compare(this, other) == 0;
    }

    /** Discards the entries that conflict with the leader's log, and appends the missing ones. */
    void copyFrom(RaftLog leader) {
        int common = Math.min(lastIndex(), leader.lastIndex());
        while (termAt(common) != leader.termAt(common)) {
            common--;
        }
        entries.subList(common, lastIndex()).clear();
        entries.addAll(leader.entries.subList(common, leader.lastIndex()));
    }
}
