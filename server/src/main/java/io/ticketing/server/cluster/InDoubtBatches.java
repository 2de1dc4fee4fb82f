package io.ticketing.server.cluster;

import io.ticketing.server.replica.LogEntry;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The batches of lock changes and replies that this node proposed before it stopped leading, and whose log entries may
 * still be committed. A batch takes effect if its entry is applied. Once the takeover entry with which the next leader
 * starts is applied, the remaining batches never will. Use it only on the loop thread.
 */
final class InDoubtBatches {
    private long takeoverIndex;
    private long nextSequence;
    private ArrayDeque<Batch> batches = new ArrayDeque<>();
    private boolean isAbandoned;

    /** Receives the outcome of each batch that was proposed but not yet applied when this node stopped leading. */
    interface Resolution {
        /** Called when the batch's entry has been applied. */
        void happened(Batch batch);

        /** Called when the entry of an {@linkplain #abandon abandoned} batch has been applied. */
        void happenedUntold(Batch batch);

        /** Called when the batch's entry can no longer take effect. */
        void didNotHappen(Batch batch);
    }

    /** Returns the log index of the takeover entry that started this node's most recently ended period as leader. */
    long takeoverIndex() {
        return takeoverIndex;
    }

    /** Returns whether clients are still waiting for the outcome of a batch. */
    boolean isAwaited() {
        return !isAbandoned && !batches.isEmpty();
    }

    /**
     * Records the batches that were proposed but not yet applied when this node stopped leading just now. The batches
     * from its earlier periods as leader are already resolved by then.
     */
    void add(long endedIndex, long firstSequence, List<Batch> inDoubt) {
        takeoverIndex = endedIndex;
        nextSequence = firstSequence;
        batches = new ArrayDeque<>(inDoubt);
        isAbandoned = false;
    }

    /**
     * Reports to {@code verdict} the pending batches whose outcome this log entry settles. The entry must have been
     * applied and not ignored.
     */
    void applied(LogEntry entry, Resolution verdict) {
        switch (entry) {
            case LogEntry.Decisions decisions -> {
                if (decisions.takeoverIndex() == takeoverIndex
                        && decisions.sequence() == nextSequence
                        && !batches.isEmpty()) {
                    nextSequence++;
                    if (isAbandoned) {
                        verdict.happenedUntold(batches.remove());
                    } else {
                        verdict.happened(batches.remove());
                    }
                }
            }
            case LogEntry.Upgrade _ -> {}
            case LogEntry.Takeover _ -> {
                abandon().forEach(verdict::didNotHappen);
                batches.clear();
            }
        }
    }

    /** Returns the batches whose clients are still waiting. The caller must answer those clients. */
    List<Batch> abandon() {
        List<Batch> awaited = isAbandoned ? List.of() : List.copyOf(batches);
        isAbandoned = true;
        return awaited;
    }
}
