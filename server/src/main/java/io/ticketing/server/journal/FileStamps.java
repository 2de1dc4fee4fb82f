package io.ticketing.server.journal;

import com.google.protobuf.ByteString;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.JournalEntry;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What the journal's file adds to each entry: its service, and since when it is kept. The file has a clock of its own, which
 * goes on from its newest entry when the server starts. This class is not thread-safe.
 */
final class FileStamps {
    private final long service;
    private final long startMillis;
    private final long startWallMillis;
    private OptionalLong newestStamp = OptionalLong.empty();
    private long lastDateMillis;
    private boolean isOutdated;

    /** Creates the stamps of a file that is about to be read at this instant of the monotonic and the wall clock. */
    FileStamps(long service, long startMillis, long startWallMillis) {
        this.service = service;
        this.startMillis = startMillis;
        this.startWallMillis = startWallMillis;
        this.lastDateMillis = startWallMillis;
    }

    /** Puts the file's next entry into a store that has the file's clock. */
    void read(JournalEntry block, JournalStore store) {
        boolean isStamped = block.hasKeptSinceMillis();
        long sinceMillis = isStamped ? block.getKeptSinceMillis() : block.getWrittenMillis();
        if (isStamped) {
            newestStamp = OptionalLong.of(Math.max(newestStamp.orElse(sinceMillis), sinceMillis));
        }
        lastDateMillis = block.getWrittenMillis();
        isOutdated |= block.getService() != service;
        JournalEntry entry =
                block.toBuilder().clearService().clearKeptSinceMillis().build();
        (isStamped && block.getService() != service ? JournalRules.asPast(entry) : Optional.of(entry))
                .ifPresent(kept -> store.put(kept, sinceMillis));
    }

    /** Returns whether the file has entries that lack this service's stamp, and so needs to be written anew. */
    boolean isOutdated() {
        return isOutdated;
    }

    /** Converts a time of the file, once all of it has been read. */
    long toMonotonic(long fileMillis) {
        return Math.min(startMillis, fileMillis - aheadMillis());
    }

    ByteString blockOf(StoredEntry entry) {
        return entry.encoded()
                .concat(JournalEntry.newBuilder()
                        .setService(service)
                        .setKeptSinceMillis(entry.sinceMillis() + aheadMillis())
                        .build()
                        .toByteString());
    }

    /** A file of 0.6.0 has only dates. Of the two that may be the present, the earlier one costs no entry. */
    private long aheadMillis() {
        return newestStamp.orElse(Math.min(lastDateMillis, startWallMillis)) - startMillis;
    }
}
