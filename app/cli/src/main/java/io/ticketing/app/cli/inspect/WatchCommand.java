package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.arguments.SecondsOption;
import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.cli.base.terminal.CsvPrinter;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.base.terminal.StandardStreams;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.recording.history.HistoryOnDemand;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.session.Observation;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code ticketing watch}. */
@CommandLine.Command(
        name = "watch",
        description = {
            "Show a live table of keys, or print events or exceeded thresholds as they happen.",
            "In a pipe or with --events, each request and outcome is printed as a line.",
            "With --fail-if, a line is printed when a threshold is exceeded, and another when that ends. The command"
                    + " exits with code 12 if any was exceeded."
        },
        footer = {
            "  ticketing watch --sort waiters",
            "  ticketing watch --events --json | jq 'select(.row == \"A5\")'",
            "  ticketing watch --fail-if 'waiters>10' --fail-if 'wait>5s' --seconds 60",
            "  ticketing watch --server a:5225,b:5225,c:5225 --fail-if node-down",
            "",
            "Thresholds: waiters>10, wait>5s, busy-rate>1%%, timeout-rate>1/s, expiries>3/min,",
            "leader-changes>1/10min, node-down.",
            "Without --seconds, --fail-if exits as soon as a threshold is exceeded.",
            "In the table: q quits, s changes the order, / filters."
        })
public final class WatchCommand extends BaseCommand {
    private static final String PROGRAM = "ticketing watch";

    private static final long EVALUATE_EVERY_MILLIS = 100;

    @Mixin
    private ServerOption server = new ServerOption();

    @Mixin
    private FilterOption filter = new FilterOption();

    @Option(names = "--events", description = "Print events instead of the table.")
    private boolean events;

    @Option(
            names = "--fail-if",
            paramLabel = "THRESHOLD",
            description =
                    "A threshold for the keys that match --prefix and --filter. Repeat the option for more thresholds.")
    private List<Threshold> thresholds = new ArrayList<>();

    @Option(
            names = "--json",
            description = "Print events or exceeded thresholds as JSON, with one object on each line.")
    private boolean json;

    @Option(names = "--csv", description = "Print events as CSV.")
    private boolean csv;

    @Mixin
    private SecondsOption endAfter = new SecondsOption();

    @Override
    protected ExitCode run() throws InterruptedException {
        checkOneFormat(json, csv);
        if (!thresholds.isEmpty()) {
            return failIf();
        }
        boolean asLines = events || json || csv || !StandardStreams.canRedraw();
        // Printing events needs no keys, but the server counts as connected only once a snapshot of keys has arrived.
        // Asking only for keys with waiters makes that snapshot smallest.
        ObserverSubscription wanted =
                asLines ? filter.subscription(true).withContendedOnly() : filter.liveSubscription();
        Target target = server.observedTarget();
        NameLookup lookup = server.fetchNames(target, ObservedTable.overTcp(target, PROGRAM));
        try (ObservedTable observed = ObservedTable.at(target, wanted, PROGRAM)) {
            return asLines
                    ? eventPrinter(lookup).follow(observed, endAfter.seconds(), errors())
                    : new TerminalWatch(observed, filter, lookup, errors()).run(endAfter.seconds());
        }
    }

    private EventPrinter eventPrinter(NameLookup lookup) {
        filter.warnWithoutTable("events");
        Optional<CsvPrinter> table = csv ? Optional.of(new CsvPrinter(out(), lookup)) : Optional.empty();
        return new EventPrinter(filter.validatedKeyMatcher(), new Printer(out(), json), table, lookup);
    }

    private ExitCode failIf() throws InterruptedException {
        if (events || csv) {
            throw usageError("--fail-if prints no events, so it cannot be combined with --events or --csv.");
        }
        filter.warnWithoutTable("thresholds");
        Predicate<Key> passes = filter.validatedKeyMatcher();
        Target target = server.observedTarget();
        NameLookup lookup = server.fetchNames(target, ObservedTable.overTcp(target, PROGRAM));
        Analysis analysis = Analysis.ofAlarms(
                new AnalysisRequest(InsightQuery.DEFAULT.withDeclared(lookup.declared()), thresholds),
                Analysis::systemWallMillis,
                passes);
        AlarmPrinter printer = new AlarmPrinter(new Printer(out(), json), lookup);
        FailIfEvaluator judge =
                new FailIfEvaluator(thresholds, analysis, printer, errors(), System.nanoTime(), endAfter.seconds());
        // Subscribe only to keys with waiters, because no threshold depends on the state of other keys.
        try (Observation observation = new Observation(
                target,
                ObserverSubscription.EVERYTHING.withContendedOnly(),
                ObservedTable.overTcp(target, PROGRAM),
                System::nanoTime,
                (state, changes) -> analysis.accept(state, changes, System.nanoTime()))) {
            return watch(observation, judge);
        }
    }

    private ExitCode watch(Observation observation, FailIfEvaluator judge) throws InterruptedException {
        Store store = observation.store();
        try (HistoryOnDemand history = new HistoryOnDemand(store, System::nanoTime)) {
            Optional<ExitCode> ended = Optional.empty();
            while (ended.isEmpty()) {
                long dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(EVALUATE_EVERY_MILLIS);
                while (System.nanoTime() - dueNanos < 0) {
                    var _ = observation.advance(EVALUATE_EVERY_MILLIS);
                }
                if (thresholds.stream().anyMatch(Threshold.WaitTime.class::isInstance)) {
                    history.readIf(store.state().undated()::includes);
                }
                ended = judge.step(store.state(), System.nanoTime());
            }
            return ended.get();
        }
    }
}
