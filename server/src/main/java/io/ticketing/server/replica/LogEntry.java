package io.ticketing.server.replica;

import java.util.List;

/**
 * An entry of the replicated log.
 *
 * <p>A <b>leader term</b>, of which one term of Raft may have several, begins when its {@link Takeover} is applied, and is named by the log index of that entry. Its
 * decisions carry that index and are numbered. So an entry that was proposed on the strength of a state that has been
 * overtaken, by another leader or by an entry that got lost on the way, is recognised by every node alike, and ignored.
 */
public sealed interface LogEntry {
    /** This node leads from here on. */
    record Takeover(int slot) implements LogEntry {}

    /**
     * Decisions in their order; none at all if only their place in the log matters.
     *
     * @param takeoverIndex the log index of the leader's take-over
     * @param sequence 1 for the first of a leader term
     */
    record Decisions(long takeoverIndex, long sequence, List<Decision> decisions) implements LogEntry {
        /** Copies the list. */
        public Decisions {
            decisions = List.copyOf(decisions);
        }
    }
}
