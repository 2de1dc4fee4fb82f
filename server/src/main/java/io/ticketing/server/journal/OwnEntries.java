package io.ticketing.server.journal;

import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.NodeChange;
import io.ticketing.observer.proto.NodeEntry;
import io.ticketing.server.loop.Clocks;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Gives the entries of this process their ids, and passes them to the journal. This class is thread-safe. */
final class OwnEntries {
    private final String processId;
    private final String version;
    private final Clocks clocks;
    private final Consumer<JournalEntry> journal;
    private final AtomicLong count = new AtomicLong();

    OwnEntries(String processId, String version, Clocks clocks, Consumer<JournalEntry> journal) {
        this.processId = processId;
        this.version = version;
        this.clocks = clocks;
        this.journal = journal;
    }

    void change(NodeChange change, int slot, long term) {
        add(JournalEntry.newBuilder()
                .setWrittenMillis(clocks.wall().millis())
                .setNode(NodeEntry.newBuilder()
                        .setChange(change)
                        .setSlot(slot)
                        .setTerm(term)
                        .setServerVersion(version)));
    }

    void add(JournalEntry.Builder entry) {
        journal.accept(entry.setId(processId + "-" + Long.toString(count.incrementAndGet(), 36))
                .build());
    }
}
