package io.ticketing.server.cluster;

import io.ticketing.server.replica.LogEntry;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The batches that this node proposed in a leader term that has ended, and whose entries may still be committed. The
 * log resolves them: a batch has happened if its entry is applied, and once the next takeover is applied, the remaining
 * batches never will. Use it only on the loop thread.
 */
final class InDoubtBatches {
    private long takeoverIndex;
    private long nextSequence;
    private ArrayDeque<Batch> batches = new ArrayDeque<>();

    /** Receives the outcome of each in-doubt batch. */
    interface Resolution {
        /** Called when the batch's entry has been applied. */
        void happened(Batch batch);

        /** Called when the batch's entry can no longer take effect. */
        void didNotHappen(Batch batch);
    }

    /** Returns the takeover index of the leader term that ended most recently. */
    long takeoverIndex() {
        return takeoverIndex;
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    /**
     * Records the in-doubt batches of a leader term that has just ended. Batches of earlier terms are already resolved
     * by then.
     */
    void add(long endedIndex, long firstSequence, List<Batch> inDoubt) {
        takeoverIndex = endedIndex;
        nextSequence = firstSequence;
        batches = new ArrayDeque<>(inDoubt);
    }

    /** Resolves batches from an entry that the replica has applied and not ignored. */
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

    /** Removes and returns all unresolved batches. */
    List<Batch> takeAll() {
        List<Batch> all = List.copyOf(batches);
        batches.clear();
        return all;
    }
}
