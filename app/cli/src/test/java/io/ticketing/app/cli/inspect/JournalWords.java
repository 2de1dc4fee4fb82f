package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentLister;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Journal;

/** Lets tests in other packages print a journal as {@code ticketing journal} does, without a server. */
public final class JournalWords {
    private JournalWords() {}

    public static void print(Journal journal, ClockMapping now, Printer out) {
        IncidentList list = IncidentLister.of(journal, now.nowNanos());
        if (out.isJson()) {
            new JournalJson(NameTable.EMPTY, journal.clock(), now).of(list).forEach(out::document);
        } else {
            out.lines(new JournalPrinter(list, NameTable.EMPTY, now, 0).lines());
        }
    }
}
