package io.ticketing.server.replica;

import java.util.List;

/**
 * An entry of the replicated log.
 *
 * <p>A <b>leader term</b> starts when a {@link Takeover} is applied, and is identified by that entry's log index. One
 * Raft term may contain several leader terms. Each {@link Decisions} entry carries the takeover index and a sequence
 * number. So every node can recognize and ignore an entry that was based on stale state, either because another leader
 * took over or because an earlier entry was lost.
 */
public sealed interface LogEntry {
    /**
     * The entry that a new leader commits before it serves clients. {@code slot} is that node's number. After this
     * entry, all nodes ignore further entries of earlier leaders.
     */
    record Takeover(int slot) implements LogEntry {}

    /** Changes nothing. Versions 0.5.0 and 0.6.0 stored it before their first entry of format 2. */
    record Upgrade() implements LogEntry {}

    /**
     * A batch of decisions (starts and ends of grants) in order. The list may be empty if the entry only confirms that
     * the leader is still current.
     *
     * @param takeoverIndex the log index of the takeover entry, with which this leader started to serve
     * @param sequence the number of this entry since that takeover, starting at 1
     * @param horizon what the log may lack until the next such entry
     */
    record Decisions(long takeoverIndex, long sequence, List<Decision> decisions, Horizon horizon) implements LogEntry {
        public Decisions {
            decisions = List.copyOf(decisions);
        }

        public Decisions(long takeoverIndex, long sequence, List<Decision> decisions) {
            this(takeoverIndex, sequence, decisions, Horizon.NONE);
        }
    }
}
