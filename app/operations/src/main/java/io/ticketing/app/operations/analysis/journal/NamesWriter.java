package io.ticketing.app.operations.analysis.journal;

import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.SharedNames;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.NamesEntry;
import java.util.concurrent.TimeUnit;

/** Keeps the judge's table of names in the journal. This class is not thread-safe. */
final class NamesWriter {
    private static final long RENEWAL_NANOS = TimeUnit.HOURS.toNanos(1);

    /** A written table needs a moment to come back, and never does from a server that does not know its kind. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Judge judge;
    private NameTable packed = NameTable.EMPTY;
    private NamesEntry wanted = SharedNames.NONE.entry();
    private JournalEntry last = JournalEntry.newBuilder().setId(SharedNames.ID).build();
    private long writtenNanos = Long.MIN_VALUE;

    NamesWriter(Judge judge) {
        this.judge = judge;
    }

    void write(NameTable table, Round round) {
        wanted = table.equals(packed) ? wanted : SharedNames.pack(table, judge);
        packed = table;
        if (!leavesOperatorsTable(round) && (!wanted.equals(last.getNames()) || isDueAgain(round))) {
            last = round.write(last.toBuilder().setNames(wanted));
            writtenNanos = round.nowNanos;
        }
    }

    /** A built-in monitor that has no other table does not renew it either, so it expires after the operator's has gone for good. */
    private boolean leavesOperatorsTable(Round round) {
        NamesEntry stored = SharedNames.ofOperatorIn(round.journal);
        return judge.getBuiltIn()
                && !stored.getYamlGzip().isEmpty()
                && (packed.rows().isEmpty()
                        || SharedNames.of(stored).table().rows().equals(packed.rows()));
    }

    /** The journal has another table if another monitor was the judge in between. */
    private boolean isDueAgain(Round round) {
        return SharedNames.entryIn(round.journal).equals(last.getNames())
                ? !packed.rows().isEmpty() && writtenNanos <= round.nowNanos - RENEWAL_NANOS
                : writtenNanos <= round.nowNanos - RETRY_NANOS;
    }
}
