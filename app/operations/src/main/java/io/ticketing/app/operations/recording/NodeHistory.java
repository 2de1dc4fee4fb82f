package io.ticketing.app.operations.recording;

import io.ticketing.app.operations.state.Link;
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
 * Reads the downloaded history of one node, which consists of several segment files, as a single sequence of recorded
 * updates. The updates use the local clock and the address under which the console knows the node. What the console saw itself
 * stands in for the time before the first segment. For a period that neither covers, the node is reported as lost.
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
     * Creates a reader for these segment files of a node's history.
     *
     * @param startNanos an instant no later than the first segment; from then until that segment, the node counts as
     *     having no history
     * @param seen the updates that the console received from any node, oldest first and none before {@code startNanos}
     */
    public NodeHistory(HostPort node, List<PastDownload.Segment> segments, long startNanos, List<SignalEntry> seen) {
        this.node = node;
        this.segments = segments.iterator();
        this.lastNanos = startNanos;
        gap();
        long keptNanos =
                segments.isEmpty() ? Long.MAX_VALUE : segments.getFirst().startNanos();
        seen.stream()
                .filter(entry -> entry.node().equals(node) && entry.atNanos() < keptNanos)
                .forEach(entry -> add(entry.atNanos(), entry.signal()));
        // A node that was connected all the time has dropped its oldest history, and events may be missing at the seam.
        if (!segments.isEmpty() && !isDisconnected(ready.getLast().signal())) {
            gap();
        }
    }

    private static boolean isDisconnected(Signal last) {
        return last instanceof Signal.Lost || last instanceof Signal.Connecting;
    }

    /** Returns the time of the next recorded update, or {@link Long#MAX_VALUE} at the end. */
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

    /**
     * Returns whether the segment file has another block that can be used. The blocks after a damaged part cannot be
     * used, because their key states are unreliable.
     */
    private boolean hasUsableBlock(Recording segment) {
        return nextBlock < segment.blocks()
                && segment.isFullState(0)
                && (nextBlock == 0 || !segment.hasDamageBefore(nextBlock));
    }

    /** Removes and returns the next recorded update. Call {@link #nextNanos} first. */
    public SignalEntry take() {
        return ready.removeFirst();
    }

    private void openNext() throws IOException {
        PastDownload.Segment segment = segments.next();
        Recording next;
        try {
            next = Recording.open(segment.file());
        } catch (InvalidRecordingException damaged) {
            // Skip the damaged segment file. The next segment will then not continue the last good one, so the missing
            // period is reported when that segment is opened.
            return;
        }
        boolean followsOn = open != null && open.defects().isEmpty() && open.endNanos() == next.startNanos();
        if (open != null && !followsOn) {
            gap();
        }
        close();
        open = next;
        // The first block only repeats the state at the end of the previous segment, so skip it unless history is
        // missing in between.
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
