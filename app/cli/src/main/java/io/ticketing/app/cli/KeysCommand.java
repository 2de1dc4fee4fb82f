package io.ticketing.app.cli;

import io.ticketing.app.export.Instants;
import io.ticketing.app.names.Names;
import io.ticketing.app.table.KeyColumns;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ObserverSubscription;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ticketing keys}. */
@CommandLine.Command(
        name = "keys",
        description = "Print the keys that the server holds, as they stand now.",
        footer = {
            "  ticketing keys --contended --sort waiters --first 20",
            "  ticketing keys --filter '/^order:/' --json",
            "  ticketing keys --csv > keys.csv"
        })
final class KeysCommand extends BaseCommand {
    private static final long PATIENCE_SECONDS = 15;

    @Mixin
    private ServerOption server = new ServerOption();

    @Mixin
    private FilterOption filter = new FilterOption();

    @Option(names = "--json", description = "Print one JSON document, a list.")
    private boolean json;

    @Option(names = "--csv", description = "Print a table as CSV.")
    private boolean csv;

    @Override
    ExitCode run() throws InterruptedException {
        checkOneShape(json, csv);
        ObserverSubscription subscription = filter.subscription(false);
        try (ObservedTable observed = ObservedTable.at(server.observedTarget(), subscription)) {
            Optional<List<ObservedKey>> keys = observed.snapshot(PATIENCE_SECONDS);
            if (keys.isEmpty()) {
                return fail(ExitCode.NO_CONNECTION, observed.problem());
            }
            if (observed.isCopy() && subscription.contendedOnly()) {
                return fail(ExitCode.NO_CONNECTION, "Only the leader knows who waits. " + observed.problem());
            }
            if (observed.isCopy()) {
                warn(observed.problem());
            }
            print(filter.apply(keys.get()));
            return ExitCode.OK;
        }
    }

    private void print(List<ObservedKey> keys) {
        Instants now = new Instants(System.nanoTime(), System.currentTimeMillis());
        Names names = server.names();
        if (csv) {
            new CsvPrinter(out(), names).keys(keys, now);
            return;
        }
        if (json) {
            words().list(keys.stream().map(KeyColumns.ALL.json(now, names)));
            return;
        }
        KeyTable.print(words(), keys, now.nowNanos(), names);
    }
}
