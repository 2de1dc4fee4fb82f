package io.ticketing.app.cli.base.terminal;

import io.ticketing.app.operations.columns.EventColumns;
import io.ticketing.app.operations.columns.KeyColumns;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.RowSource;
import io.ticketing.app.operations.output.export.Sheet;
import io.ticketing.app.operations.output.export.SheetCsv;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NamedFields;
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
public final class CsvPrinter {
    private final SheetCsv csv;
    private final PrintWriter out;
    private final NameLookup lookup;

    public CsvPrinter(PrintWriter out, NameLookup lookup) {
        this.lookup = lookup;
        this.out = out;
        this.csv = new SheetCsv(out, ZoneId.systemDefault());
    }

    public void keys(List<ReportedKey> keys, ClockMapping now) {
        print(KeyColumns.ALL.sheet(keys, now));
    }

    /** Prints the events that pass the filter, after a row with the number of missed events if there are any. */
    public void events(Signal.Events batch, Predicate<ReportedEvent> passes, String node) {
        List<EventLine> lines = new ArrayList<>();
        if (batch.missed() > 0) {
            long next = batch.events().isEmpty() ? 0 : batch.events().getFirst().wallMillis();
            lines.add(new EventLine.Gap(batch.missed(), next));
        }
        batch.events().stream().filter(passes).forEach(event -> lines.add(new EventLine.OfEvent(event, node)));
        print(EventColumns.ALL.sheet(RowSource.of(lines)));
    }

    public void print(Sheet<?> plain) {
        try {
            csv.write(NamedFields.addTo(plain, lookup));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        out.flush();
    }
}
