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
 * The segments of one node's history as one run of signals, on the local clock and under the address by which the console knows the
 * node. Where something is missing, the node is lost until its next segment. Used by one thread.
 */
public final class NodePast implements AutoCloseable {
    private final HostPort node;
    private final Iterator<PastDownload.Segment> segments;
    private final ArrayDeque<SignalEntry> ready = new ArrayDeque<>();
    private @Nullable Recording open;
    private int nextBlock;
    private long shiftNanos;
    private long lastNanos;

    /** @param startNanos not after the first segment; until that the node counts as one without history */
    public NodePast(HostPort node, List<PastDownload.Segment> segments, long startNanos) {
        this.node = node;
        this.segments = segments.iterator();
        this.lastNanos = startNanos;
        gap();
    }

    /** The instant of the next signal; {@link Long#MAX_VALUE} at the end. */
    public long nextNanos() throws IOException {
        while (ready.isEmpty()) {
            if (open != null && hasSoundBlock(open)) {
                open.read(nextBlock++, shiftNanos).forEach(entry -> add(entry.atNanos(), entry.signal()));
            } else if (segments.hasNext()) {
                openNext();
            } else {
                return Long.MAX_VALUE;
            }
        }
        return ready.getFirst().atNanos();
    }

    /** After damage the keys are not certain, so the rest of that segment is left out. */
    private boolean hasSoundBlock(Recording segment) {
        return nextBlock < segment.blocks()
                && segment.isWhole(0)
                && (nextBlock == 0 || !segment.isTornBefore(nextBlock));
    }

    /** The signal that {@link #nextNanos} announced. */
    public SignalEntry take() {
        return ready.removeFirst();
    }

    private void openNext() throws IOException {
        PastDownload.Segment segment = segments.next();
        Recording next;
        try {
            next = Recording.open(segment.file());
        } catch (NoRecording damaged) {
            // The segment after it does not follow on, and so tells of the gap.
            return;
        }
        boolean followsOn = open != null && open.flaws().isEmpty() && open.endNanos() == next.startNanos();
        if (open != null && !followsOn) {
            gap();
        }
        close();
        open = next;
        // Its first block repeats what is known, unless something is missing before it.
        nextBlock = followsOn ? 1 : 0;
        shiftNanos = followsOn ? shiftNanos : segment.startNanos() - next.startNanos();
    }

    private void gap() {
        add(lastNanos, new Signal.Lost(node, Link.NO_PAST, lastNanos));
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
