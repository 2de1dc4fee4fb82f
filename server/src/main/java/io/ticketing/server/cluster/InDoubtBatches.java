package io.ticketing.server.cluster;

import io.ticketing.server.replica.LogEntry;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Batches of a leader term that has ended here, whose entries may still be applied. The log tells: an entry of that leader term that
 * is applied has happened, and once another leader's take-over is applied the others never will. Used on the loop only.
 */
final class InDoubtBatches {
    private long takeoverIndex;
    private long nextSequence;
    private ArrayDeque<Batch> batches = new ArrayDeque<>();

    /** What becomes of a batch. */
    interface Resolution {
        /** Its entry was applied. */
        void happened(Batch batch);

        /** Its entry never will be. */
        void didNotHappen(Batch batch);
    }

    /** Of the leader term that ended last. */
    long takeoverIndex() {
        return takeoverIndex;
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    /** These batches of this leader term, the first with this sequence, are in doubt. Those of before are settled by then. */
    void add(long endedIndex, long firstSequence, List<Batch> inDoubt) {
        takeoverIndex = endedIndex;
        nextSequence = firstSequence;
        batches = new ArrayDeque<>(inDoubt);
    }

    /** An entry was applied and counted. */
    void applied(LogEntry entry, Resolution verdict) {
        switch (entry) {
            case LogEntry.Decisions decisions -> {
                if (decisions.takeoverIndex() == takeoverIndex
                        && decisions.sequence() == nextSequence
                        && !batches.isEmpty()) {
                    nextSequence++;
                    verdict.happened(batches.remove());
                }
            }
            case LogEntry.Takeover _ -> takeAll().forEach(verdict::didNotHappen);
        }
    }

    /** Nobody will tell any more. */
    List<Batch> takeAll() {
        List<Batch> all = List.copyOf(batches);
        batches.clear();
        return all;
    }
}
