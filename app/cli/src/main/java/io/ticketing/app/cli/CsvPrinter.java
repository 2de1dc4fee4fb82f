package io.ticketing.app.cli;

import io.ticketing.app.archive.EventLine;
import io.ticketing.app.export.Csv;
import io.ticketing.app.export.Instants;
import io.ticketing.app.export.Rows;
import io.ticketing.app.export.Sheet;
import io.ticketing.app.insight.pattern.PatternFigures;
import io.ticketing.app.names.NamedFields;
import io.ticketing.app.names.Names;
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
    private final Csv csv = new Csv(ZoneId.systemDefault());
    private final PrintWriter out;
    private final Names names;
    private boolean hasHeader;

    CsvPrinter(PrintWriter out, Names names) {
        this.names = names;
        this.out = out;
    }

    void keys(List<ReportedKey> keys, Instants now) {
        print(KeyColumns.ALL.sheet(keys, now));
    }

    void patterns(List<PatternFigures> patterns, Instants now) {
        print(PatternColumns.ALL.sheet(patterns, now));
    }

    /** Prints the events that pass the filter, after a row with the number of missed events if there are any. */
    void events(Signal.Events batch, Predicate<ReportedEvent> passes, String node) {
        List<EventLine> lines = new ArrayList<>();
        if (batch.missed() > 0) {
            long next = batch.events().isEmpty() ? 0 : batch.events().getFirst().wallMillis();
            lines.add(new EventLine.Gap(batch.missed(), next));
        }
        batch.events().stream().filter(passes).forEach(event -> lines.add(new EventLine.Happened(event, node)));
        print(EventColumns.LIVE.sheet(Rows.of(lines)));
    }

    private void print(Sheet<?> plain) {
        Sheet<?> sheet = NamedFields.addTo(plain, names);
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
