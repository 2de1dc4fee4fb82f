package io.ticketing.app.cli;

import io.ticketing.app.export.Instants;
import io.ticketing.app.insight.InsightQuery;
import io.ticketing.app.insight.pattern.PatternFigures;
import io.ticketing.app.names.Names;
import io.ticketing.app.past.ServerAssessor;
import io.ticketing.app.replay.Assessment;
import io.ticketing.app.state.Target;
import io.ticketing.app.table.KeyColumns;
import io.ticketing.app.table.PatternColumns;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code ticketing keys}. */
@CommandLine.Command(
        name = "keys",
        description = "List the server's current keys with their holders and waiters.",
        footer = {
            "  ticketing keys --contended --sort waiters --first 20",
            "  ticketing keys --filter '/^order:/' --json",
            "  ticketing keys --csv > keys.csv",
            "  ticketing keys --patterns"
        })
final class KeysCommand extends BaseCommand {
    private static final long PATIENCE_SECONDS = 15;

    @Mixin
    private ServerOption server = new ServerOption();

    @Mixin
    private FilterOption filter = new FilterOption();

    @Option(
            names = "--patterns",
            description = "Group the keys by pattern, such as order:*, and compare the hold times of the last 5 minutes"
                    + " with the leases.")
    private boolean patterns;

    @Option(names = "--json", description = "Print the table as one JSON array.")
    private boolean json;

    @Option(names = "--csv", description = "Print the table as CSV.")
    private boolean csv;

    @Override
    ExitCode run() throws InterruptedException {
        checkOneShape(json, csv);
        if (patterns) {
            return printPatterns();
        }
        ObserverSubscription subscription = filter.subscription(false);
        try (ObservedTable observed = ObservedTable.at(server.observedTarget(), subscription)) {
            Optional<List<ReportedKey>> keys = observed.snapshot(PATIENCE_SECONDS);
            if (keys.isEmpty()) {
                return fail(ExitCode.NO_CONNECTION, observed.problem());
            }
            if (observed.isCopy() && subscription.contendedOnly()) {
                return fail(ExitCode.NO_CONNECTION, "Only the leader knows the waiters. " + observed.problem());
            }
            if (observed.isCopy()) {
                warn(observed.problem());
            }
            print(filter.apply(keys.get()));
            return ExitCode.OK;
        }
    }

    private ExitCode printPatterns() throws InterruptedException {
        English.speak();
        Predicate<Key> passes = filter.checkedKeys();
        filter.warnWithoutTable("patterns");
        Target target = server.observedTarget();
        Names names = server.names();
        InsightQuery query = InsightQuery.FIRST.withPrefixes(names.prefixes());
        try (ServerAssessor assessor = new ServerAssessor(target, ObservedTable.overTcp(target), query, List.of())) {
            Assessment now = assessor.assess();
            if (!assessor.state().link().isLive()) {
                return fail(
                        ExitCode.NO_CONNECTION,
                        LinkProblem.of(assessor.state().nodes()).orElse("The server did not answer in time."));
            }
            HistoryNote.of(assessor.history()).ifPresent(this::warn);
            List<PatternFigures> rows = now.patterns().stream()
                    .filter(row -> passes(row.pattern().text(), passes))
                    .sorted(Comparator.comparing(row -> row.pattern().text()))
                    .toList();
            if (csv) {
                new CsvPrinter(out(), names).patterns(rows, now.at());
            } else if (json) {
                words().list(rows.stream().map(PatternColumns.ALL.json(now.at(), names)));
            } else {
                PatternTable.print(words(), rows);
            }
            return ExitCode.OK;
        }
    }

    /** Applies the key filter to a pattern. A pattern whose stars make it too long to be a key always passes. */
    private static boolean passes(String pattern, Predicate<Key> filter) {
        return Key.problemOf(pattern).isPresent() || filter.test(Key.of(pattern));
    }

    private void print(List<ReportedKey> keys) {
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
