package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.connection.LinkProblem;
import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.terminal.CsvPrinter;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.columns.EventColumns;
import io.ticketing.app.operations.columns.events.EventFormatter;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.function.Predicate;

/** Prints one line for each event, and a line with the count where events were missed. */
final class EventPrinter {
    private final Predicate<Key> passes;
    private final Printer out;
    private final Optional<CsvPrinter> table;
    private final NameLookup lookup;
    private final EventFormatter formatter = new EventFormatter();

    /** Creates a printer that writes to {@code table} if CSV is wanted, and to {@code out} otherwise. */
    EventPrinter(Predicate<Key> passes, Printer out, Optional<CsvPrinter> table, NameLookup lookup) {
        this.passes = passes;
        this.out = out;
        this.table = table;
        this.lookup = lookup;
    }

    /**
     * Prints events until the time is up, the output is closed or the server refuses the connection.
     *
     * @param seconds the time limit, or 0 for none
     */
    ExitCode follow(ObservedTable observed, long seconds, Printer err) throws InterruptedException {
        LinkNotices notices = new LinkNotices(err);
        WatchTimer timer = new WatchTimer(seconds, System.nanoTime());
        while (!timer.isOver(observed.nodes(), System.nanoTime())) {
            observed.next(200).ifPresent(told -> print(told.batch(), told.node()));
            notices.report(observed.nodes());
            if (LinkProblem.isFinal(observed.nodes())) {
                err.line("ticketing: " + observed.problem());
                return ExitCode.NO_CONNECTION;
            }
            if (out.isClosed()) {
                return ExitCode.OK;
            }
        }
        return timer.end(err);
    }

    /**
     * Prints a batch of events.
     *
     * @param node the name of the node that sent them; empty for a single server
     */
    void print(Signal.Events batch, String node) {
        table.ifPresentOrElse(csv -> csv.events(batch, this::passes, node), () -> printLines(batch, node));
    }

    private boolean passes(ReportedEvent event) {
        return event.keys().stream().anyMatch(passes);
    }

    private void printLines(Signal.Events batch, String node) {
        if (batch.missed() > 0) {
            out.print(Formats.counted(batch.missed(), "event") + " not seen", "missed", batch.missed());
        }
        batch.events().stream().filter(this::passes).forEach(event -> print(event, node));
    }

    private void print(ReportedEvent event, String node) {
        if (out.isJson()) {
            out.document(EventColumns.json(event, node, lookup));
        } else {
            out.line(formatter.line(event, lookup));
        }
    }
}
