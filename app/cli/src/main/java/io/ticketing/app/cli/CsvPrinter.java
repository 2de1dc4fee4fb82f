package io.ticketing.app.cli;

import io.ticketing.app.archive.EventLine;
import io.ticketing.app.export.ClockMapping;
import io.ticketing.app.export.CsvWriter;
import io.ticketing.app.export.RowSource;
import io.ticketing.app.export.Sheet;
import io.ticketing.app.insight.pattern.PatternSummary;
import io.ticketing.app.names.NameLookup;
import io.ticketing.app.names.NamedFields;
import io.ticketing.app.table.EventColumns;
import io.ticketing.app.table.KeyColumns;
import io.ticketing.app.table.PatternColumns;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Prints rows as CSV, with the header before the first row. Times are in this machine's time zone. */
final class CsvPrinter {
    private final CsvWriter csv = new CsvWriter(ZoneId.systemDefault());
    private final PrintWriter out;
    private final NameLookup lookup;
    private boolean hasHeader;

    CsvPrinter(PrintWriter out, NameLookup lookup) {
        this.lookup = lookup;
        this.out = out;
    }

    void keys(List<ReportedKey> keys, ClockMapping now) {
        print(KeyColumns.ALL.sheet(keys, now));
    }

    void patterns(List<PatternSummary> patterns, ClockMapping now) {
        print(PatternColumns.ALL.sheet(patterns, now));
    }

    /** Prints the events that pass the filter, after a row with the number of missed events if there are any. */
    void events(Signal.Events batch, Predicate<ReportedEvent> passes, String node) {
        List<EventLine> lines = new ArrayList<>();
        if (batch.missed() > 0) {
            long next = batch.events().isEmpty() ? 0 : batch.events().getFirst().wallMillis();
            lines.add(new EventLine.Gap(batch.missed(), next));
        }
        batch.events().stream().filter(passes).forEach(event -> lines.add(new EventLine.OfEvent(event, node)));
        print(EventColumns.LIVE.sheet(RowSource.of(lines)));
    }

    private void print(Sheet<?> plain) {
        Sheet<?> sheet = NamedFields.addTo(plain, lookup);
        if (!hasHeader) {
            hasHeader = true;
            out.print(csv.header(sheet));
        }
        try {
            csv.writeRows(sheet, out);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        out.flush();
    }
}
