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
 * @param sinceMillis from when its age counts, by the monotonic clock. Its date decides nothing, because it may be wrong
 */
record StoredEntry(
        long sequence, EntryKey key, Shelf shelf, long sinceMillis, boolean isOpenIncident, ByteString encoded) {

    private static final long RECENT_MILLIS = TimeUnit.HOURS.toMillis(1);

    static StoredEntry of(long sequence, Shelf shelf, JournalEntry entry, long sinceMillis) {
        boolean isOpen = entry.hasIncident() && entry.getIncident().getEndedMillis() == 0;
        return new StoredEntry(sequence, EntryKey.of(entry), shelf, sinceMillis, isOpen, entry.toByteString());
    }

    JournalDepth depth(long nowMillis) {
        boolean isRecent = isOpenIncident || sinceMillis >= nowMillis - RECENT_MILLIS;
        return switch (shelf) {
            case DIAGNOSIS, WATCHES, USUAL_VALUES, NAMES -> JournalDepth.JOURNAL_DEPTH_RECENT;
            // Only a reader can tell which incident a note belongs to, and whether that is still open.
            case NOTES -> JournalDepth.JOURNAL_DEPTH_RECENT;
            case INCIDENTS, WARNINGS, CONFIRMED_RELEASES, OTHER_RELEASES, NODE_CHANGES ->
                isRecent ? JournalDepth.JOURNAL_DEPTH_RECENT : JournalDepth.JOURNAL_DEPTH_CONCLUSIONS;
            case SUMS_OF_DAYS, SUMS_OF_WEEKS, SUMS_OF_MONTHS -> JournalDepth.JOURNAL_DEPTH_CONCLUSIONS;
            case MINUTES -> isRecent ? JournalDepth.JOURNAL_DEPTH_RECENT : JournalDepth.JOURNAL_DEPTH_EVERYTHING;
        };
    }

    StoredEntry moved(long otherSequence, long otherSinceMillis) {
        return new StoredEntry(otherSequence, key, shelf, otherSinceMillis, isOpenIncident, encoded);
    }

    int heapBytes() {
        return encoded.size() + JournalRules.ENTRY_OVERHEAD_BYTES;
    }

    JournalEntry decode() {
        try {
            return JournalEntry.parseFrom(encoded);
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException("The journal has encoded this entry itself.", impossible);
        }
    }
}
