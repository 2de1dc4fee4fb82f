package io.ticketing.app.recording;

import io.ticketing.app.state.Link;
import io.ticketing.observer.PastDownload;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.SignalEntry;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the segments of one node's history as a single sequence of signals. The signals use the local clock and the
 * address under which the console knows the node. During a gap, the node is reported as lost until its next segment.
 * This class is not thread-safe.
 */
public final class NodeHistory implements AutoCloseable {
    private final HostPort node;
    private final Iterator<PastDownload.Segment> segments;
    private final ArrayDeque<SignalEntry> ready = new ArrayDeque<>();
    private @Nullable Recording open;
    private int nextBlock;
    private long shiftNanos;
    private long lastNanos;

    /**
     * Creates a reader for these segments.
     *
     * @param startNanos an instant no later than the first segment; from then until that segment, the node counts as
     *     having no history
     */
    public NodeHistory(HostPort node, List<PastDownload.Segment> segments, long startNanos) {
        this.node = node;
        this.segments = segments.iterator();
        this.lastNanos = startNanos;
        gap();
    }

    /** Returns the instant of the next signal, or {@link Long#MAX_VALUE} at the end. */
    public long nextNanos() throws IOException {
        while (ready.isEmpty()) {
            if (open != null && hasUsableBlock(open)) {
                open.read(nextBlock++, shiftNanos).forEach(entry -> add(entry.atNanos(), entry.signal()));
            } else if (segments.hasNext()) {
                openNext();
            } else {
                return Long.MAX_VALUE;
            }
        }
        return ready.getFirst().atNanos();
    }

    /** Returns whether another block can be used. The blocks after damage cannot, because their keys are unreliable. */
    private boolean hasUsableBlock(Recording segment) {
        return nextBlock < segment.blocks()
                && segment.isFullState(0)
                && (nextBlock == 0 || !segment.hasDamageBefore(nextBlock));
    }

    /** Removes and returns the next signal. Call {@link #nextNanos} first. */
    public SignalEntry take() {
        return ready.removeFirst();
    }

    private void openNext() throws IOException {
        PastDownload.Segment segment = segments.next();
        Recording next;
        try {
            next = Recording.open(segment.file());
        } catch (InvalidRecordingException damaged) {
            // Skip the segment. The next segment will not continue the previous one, so the gap is reported then.
            return;
        }
        boolean followsOn = open != null && open.defects().isEmpty() && open.endNanos() == next.startNanos();
        if (open != null && !followsOn) {
            gap();
        }
        close();
        open = next;
        // The first block only repeats the known state, so skip it unless there was a gap.
        nextBlock = followsOn ? 1 : 0;
        shiftNanos = followsOn ? shiftNanos : segment.startNanos() - next.startNanos();
    }

    private void gap() {
        add(lastNanos, new Signal.Lost(node, Link.NO_HISTORY, lastNanos));
    }

    private void add(long atNanos, Signal signal) {
        lastNanos = Math.max(lastNanos, atNanos);
        ready.add(new SignalEntry(lastNanos, node, signal));
    }

    @Override
    public void close() throws IOException {
        if (open != null) {
            open.close();
        }
    }
}
