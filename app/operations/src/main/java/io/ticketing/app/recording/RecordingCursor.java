package io.ticketing.app.recording;

import io.ticketing.recording.SignalEntry;
import java.util.List;
import java.util.Optional;

/**
 * What a recording holds from a place on that needs nothing of before, entry by entry. What only repeats the known state is
 * passed over, except after damage. Used by one thread.
 */
public final class RecordingCursor {
    private final Recording recording;
    private final int firstBlock;
    private int nextBlock;
    private boolean isTorn;
    private List<SignalEntry> read = List.of();
    private int at;

    RecordingCursor(Recording recording, int firstBlock) {
        this.recording = recording;
        this.firstBlock = firstBlock;
        this.nextBlock = firstBlock;
    }

    /** The instant from which on it holds everything. */
    public long beginNanos() {
        return firstBlock == 0 ? recording.startNanos() : recording.firstNanos(firstBlock);
    }

    /** The next entry, without going on; empty at the end. */
    public Optional<SignalEntry> peek() {
        while (at == read.size() && nextBlock < recording.blocks()) {
            readOn();
        }
        return at == read.size() ? Optional.empty() : Optional.of(read.get(at));
    }

    private void readOn() {
        boolean isFirst = nextBlock == firstBlock;
        boolean repeats = recording.isWhole(nextBlock);
        isTorn = !isFirst && (isTorn || recording.isTornBefore(nextBlock));
        read = isFirst || isTorn || !repeats ? recording.read(nextBlock) : List.of();
        isTorn = isTorn && !repeats;
        at = 0;
        nextBlock++;
    }

    /** Goes on to the one after. */
    public void skip() {
        at++;
    }
}
