package io.ticketing.server.journal;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import java.util.concurrent.TimeUnit;

/**
 * An entry in the form in which it is sent and saved, which needs a fraction of the decoded entry's memory. Immutable.
 *
 * @param sequence rises with each version that the store takes
 */
record StoredEntry(
        long sequence, EntryKey key, Shelf shelf, long writtenMillis, boolean isOpenIncident, ByteString encoded) {
    /** How far the clock of a writer or of another node may be ahead. */
    static final long AHEAD_MILLIS = TimeUnit.MINUTES.toMillis(10);

    /** The heap that the store needs for an entry besides its bytes. */
    static final int OVERHEAD_BYTES = 280;

    private static final long RECENT_MILLIS = TimeUnit.HOURS.toMillis(1);

    static StoredEntry of(long sequence, Shelf shelf, JournalEntry entry) {
        boolean isOpen = entry.hasIncident() && entry.getIncident().getEndedMillis() == 0;
        return new StoredEntry(
                sequence, EntryKey.of(entry), shelf, entry.getWrittenMillis(), isOpen, entry.toByteString());
    }

    static boolean isTooOld(long writtenMillis, long nowMillis) {
        return writtenMillis < nowMillis - JournalRules.AGE.toMillis();
    }

    static boolean isAhead(long writtenMillis, long nowMillis) {
        return writtenMillis > nowMillis + AHEAD_MILLIS;
    }

    /** Returns whether readers get the entry. One that the clock rules out is kept for a while, as the clock may be wrong. */
    boolean isCurrent(long nowMillis) {
        return !isTooOld(writtenMillis, nowMillis) && !isAhead(writtenMillis, nowMillis);
    }

    JournalDepth depth(long nowMillis) {
        if (isOpenIncident || writtenMillis >= nowMillis - RECENT_MILLIS) {
            return JournalDepth.JOURNAL_DEPTH_RECENT;
        }
        return switch (shelf) {
            case DIAGNOSIS, WATCHES, USUAL_VALUES, NAMES -> JournalDepth.JOURNAL_DEPTH_RECENT;
            case INCIDENTS, WARNINGS, CONFIRMED_RELEASES, OTHER_RELEASES, NODE_CHANGES ->
                JournalDepth.JOURNAL_DEPTH_CONCLUSIONS;
            case MINUTES -> JournalDepth.JOURNAL_DEPTH_EVERYTHING;
        };
    }

    StoredEntry withSequence(long other) {
        return new StoredEntry(other, key, shelf, writtenMillis, isOpenIncident, encoded);
    }

    int heapBytes() {
        return encoded.size() + OVERHEAD_BYTES;
    }

    JournalEntry decode() {
        try {
            return JournalEntry.parseFrom(encoded);
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException("The journal has encoded this entry itself.", impossible);
        }
    }
}
