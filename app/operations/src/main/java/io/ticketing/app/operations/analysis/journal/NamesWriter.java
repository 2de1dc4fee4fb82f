package io.ticketing.app.operations.analysis.journal;

import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.SharedNames;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.NamesEntry;
import java.util.concurrent.TimeUnit;

/** Keeps the judge's table of names in the journal. This class is not thread-safe. */
final class NamesWriter {
    private static final long RENEWAL_NANOS = TimeUnit.HOURS.toNanos(1);

    /** A written table needs a moment to come back, and never does from a server that does not know its kind. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final String judge;
    private NameTable packed = NameTable.EMPTY;
    private JournalEntry last = JournalEntry.newBuilder().setId(SharedNames.ID).build();
    private long writtenNanos = Long.MIN_VALUE;

    NamesWriter(String judge) {
        this.judge = judge;
    }

    void write(NameTable table, Round round) {
        NamesEntry wanted = table.equals(packed) ? last.getNames() : SharedNames.pack(table, judge);
        packed = table;
        if (!wanted.equals(last.getNames()) || isDueAgain(round)) {
            last = round.write(last.toBuilder().setNames(wanted));
            writtenNanos = round.nowNanos;
        }
    }

    /** The journal has another table if another monitor was the judge in between. */
    private boolean isDueAgain(Round round) {
        NamesEntry stored = round.stored(JournalEntry.KindCase.NAMES)
                .filter(entry -> entry.getId().equals(SharedNames.ID))
                .findFirst()
                .orElse(JournalEntry.getDefaultInstance())
                .getNames();
        return stored.equals(last.getNames())
                ? !packed.rows().isEmpty() && writtenNanos <= round.nowNanos - RENEWAL_NANOS
                : writtenNanos <= round.nowNanos - RETRY_NANOS;
    }
}
