package io.ticketing.app.operations.recording;

import io.ticketing.recording.SignalEntry;
import java.util.List;
import java.util.Optional;

/**
 * Iterates over a recording's entries, starting at a block that needs no earlier data. Later blocks that hold a copy of
 * the full state are skipped, except for the first one after damage. This class is not thread-safe.
 */
public final class RecordingCursor {
    private final Recording recording;
    private final int firstBlock;
    private int nextBlock;
    private boolean isAfterDamage;
    private List<SignalEntry> read = List.of();
    private int at;

    RecordingCursor(Recording recording, int firstBlock) {
        this.recording = recording;
        this.firstBlock = firstBlock;
        this.nextBlock = firstBlock;
    }

    /** Returns the instant at which this cursor starts. */
    public long beginNanos() {
        return firstBlock == 0 ? recording.startNanos() : recording.firstNanos(firstBlock);
    }

    /** Returns the next entry without advancing, or empty at the end. */
    public Optional<SignalEntry> peek() {
        while (at == read.size() && nextBlock < recording.blocks()) {
            readNextBlock();
        }
        return at == read.size() ? Optional.empty() : Optional.of(read.get(at));
    }

    private void readNextBlock() {
        boolean isFirst = nextBlock == firstBlock;
        boolean repeats = recording.isFullState(nextBlock);
        isAfterDamage = !isFirst && (isAfterDamage || recording.hasDamageBefore(nextBlock));
        read = isFirst || isAfterDamage || !repeats ? recording.read(nextBlock) : List.of();
        isAfterDamage = isAfterDamage && !repeats;
        at = 0;
        nextBlock++;
    }

    /** Advances past the entry that {@link #peek} returned. */
    public void skip() {
        at++;
    }
}
