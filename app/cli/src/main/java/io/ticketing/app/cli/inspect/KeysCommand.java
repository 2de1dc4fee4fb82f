package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.EnglishLocale;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.connection.LinkProblem;
import io.ticketing.app.cli.base.connection.ObservedJournal;
import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.connection.RelayNotice;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.cli.base.terminal.CsvPrinter;
import io.ticketing.app.operations.analysis.Assessment;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.Statistic;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.periods.ContentionRange;
import io.ticketing.app.operations.analysis.periods.Period;
import io.ticketing.app.operations.analysis.periods.PeriodReport;
import io.ticketing.app.operations.analysis.periods.PeriodRow;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.columns.AccountColumns;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.columns.KeyColumns;
import io.ticketing.app.operations.columns.PatternColumns;
import io.ticketing.app.operations.columns.PeriodColumns;
import io.ticketing.app.operations.columns.PeriodFormatter;
import io.ticketing.app.operations.columns.SearchTexts;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.recording.history.ServerAssessor;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.ReadersNames;
import io.ticketing.app.operations.state.Grace;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.clients.WholeAddress;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.DurationText;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
            "  ticketing keys --node n0",
            "  ticketing keys --patterns",
            "  ticketing keys --by client",
            "  ticketing keys --by pattern --last week"
        })
public final class KeysCommand extends BaseCommand {
    private static final long TIMEOUT_SECONDS = 15;

    /** A window consists of whole slots, and so is always a little short. */
    private static final double MOST_OF_IT = 0.8;

    @Mixin
    private ServerOption server = new ServerOption();

    @Mixin
    private FilterOption filter = new FilterOption();

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description =
                    "List the keys as this node of a cluster has them, even without a majority. Give its name, such"
                            + " as n2, or its slot (default: the leader).")
    private @Nullable String node;

    @Option(
            names = "--patterns",
            description = "Group the keys by pattern, such as order:*, and compare the hold times of the last 5 minutes"
                    + " with the leases.")
    private boolean patterns;

    @Option(
            names = "--by",
            paramLabel = "GROUP",
            description = "Sum up the requests, failures, holds and waits by pattern or by client.")
    private @Nullable Group by;

    @Option(
            names = "--last",
            paramLabel = "PERIOD",
            description = "The time that --by sums up: 1min, 5min or hour, beside the usual values, or day, week or"
                    + " month, beside the period before (default: 5min).")
    private @Nullable String last;

    @Option(names = "--json", description = "Print the table as one JSON array.")
    private boolean json;

    @Option(names = "--csv", description = "Print the table as CSV.")
    private boolean csv;

    /** The values of {@code --by}. */
    enum Group {
        PATTERN,
        CLIENT
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        checkOneFormat(json, csv);
        if (patterns && by != null) {
            throw usageError("--patterns and --by print different tables. Use one of them.");
        }
        if (last != null && by == null) {
            throw usageError("--last needs --by pattern or --by client.");
        }
        if (patterns || by != null) {
            if (node != null) {
                throw usageError("--node cannot be combined with --patterns or --by, which need the leader's events.");
            }
            EnglishLocale.makeDefault();
            ContentionRange range = last == null ? ContentionRange.USUAL : rangeOf(last);
            filter.warnWithoutTable(by == Group.CLIENT ? "clients" : "patterns");
            return range.period().isPresent() ? printPeriod(range.period().get()) : printSummary(range.window());
        }
        ObserverSubscription subscription = filter.subscription(false);
        OptionalInt slot = node == null ? OptionalInt.empty() : OptionalInt.of(slotOf(node));
        return printKeys(server.observedTarget(), subscription, slot);
    }

    private ContentionRange rangeOf(String typed) {
        return Stream.of(ContentionRange.values())
                .filter(range -> range.name().equalsIgnoreCase(typed.strip()))
                .findFirst()
                .or(() -> DurationText.read(typed).flatMap(ContentionRange::lasting))
                .orElseThrow(() -> usageError("--last " + KeyText.escaped(typed)
                        + " is not a period that has sums. Use 1min, 5min, hour, day, week or month."));
    }

    private int slotOf(String name) {
        if (!name.matches("n?[0-9]{1,3}")) {
            throw usageError("--node needs a node's name, such as n2, or its slot, such as 2.");
        }
        return Integer.parseInt(name.replace("n", ""));
    }

    private ExitCode printKeys(Target target, ObserverSubscription subscription, OptionalInt slot)
            throws InterruptedException {
        try (ObservedTable observed = ObservedTable.at(target, subscription)) {
            slot.ifPresent(observed::askOnly);
            boolean hasKeys = observed.snapshot(TIMEOUT_SECONDS).isPresent();
            if (slot.isPresent() && observed.nodes().isRelay()) {
                throw usageError(
                        "--node does not work with a relay, which cannot see a node's own keys. Ask the node itself.");
            }
            if (!hasKeys) {
                if (observed.lacksAskedNode()) {
                    throw usageError("--node: The server has no node " + node + ". Its nodes count from n0.");
                }
                return fail(ExitCode.NO_CONNECTION, observed.problem());
            }
            Optional<ObserverSubscription> wider = filter.widened(subscription, observed.keys());
            if (wider.isPresent()) {
                // The first observation stays open, so that a tunnel needs no second login.
                return printKeys(target, wider.get(), slot);
            }
            // The node may stop leading during this wait, so its role is judged afterwards.
            observed.awaitDatedWaits(TIMEOUT_SECONDS);
            if (observed.isFromFollower() && subscription.contendedOnly()) {
                return fail(ExitCode.NO_CONNECTION, "Only the leader knows the waiters. " + observed.problem());
            }
            observed.warning().ifPresent(this::warn);
            RelayNotice.print(observed.nodes(), errors());
            Grace.of(observed.nodes())
                    .ifPresent(grace -> warn(grace.noticeAt(System.nanoTime()).toString()));
            List<ReportedKey> shown = filter.apply(observed.keys());
            UndatedWaitsNotice.of(observed.state(), shown).ifPresent(this::warn);
            print(shown);
            return ExitCode.OK;
        }
    }

    private ExitCode printPeriod(Period period) throws InterruptedException {
        Predicate<Key> passes = filter.validatedKeyMatcher();
        Target target = server.observedTarget();
        try (ObservedJournal observed = new ObservedJournal(target, ObservedTable.overTcp(target))) {
            observed.await(Duration.ofSeconds(TIMEOUT_SECONDS));
            if (!observed.isRead()) {
                return fail(ExitCode.NO_CONNECTION, observed.problem());
            }
            Journal journal = observed.journal();
            NameLookup lookup = server.readersNames().follow(journal);
            PeriodReport report =
                    PeriodReport.of(journal, period, journal.clock().wallMillisAt(System.nanoTime()));
            PeriodColumns columns = by == Group.CLIENT ? PeriodColumns.BY_CLIENT : PeriodColumns.BY_PATTERN;
            Predicate<String> isWanted = by == Group.CLIENT ? hostMatcher(lookup) : name -> passes(name, passes);
            // What the filter asks for may be among the others.
            List<PeriodRow> rows = columns.worstFirst(report).stream()
                    .filter(row -> row.isOthers() || isWanted.test(row.name()))
                    .toList();
            printRows(columns, rows, journal.clock(), lookup);
            PeriodFormatter formatter = new PeriodFormatter();
            if (report.isEmpty()) {
                warn(formatter.whyEmpty(journal));
                return ExitCode.OK;
            }
            errors().line(String.join(" ", formatter.sentences(report, rows)));
            if (!csv && !json) {
                errors().line("The period before is in parentheses. ! marks a value that stands out.");
            }
            return ExitCode.OK;
        }
    }

    private ExitCode printSummary(TimeWindow window) throws InterruptedException {
        Predicate<Key> passes = filter.validatedKeyMatcher();
        Target target = server.observedTarget();
        ReadersNames lookup = server.readersNames();
        try (ServerAssessor assessor = new ServerAssessor(
                target, ObservedTable.overTcp(target), InsightQuery.DEFAULT.withWindow(window), List.of())) {
            assessor.follow(lookup);
            Assessment now = assessor.assess();
            if (!assessor.state().link().isLive()) {
                return fail(
                        ExitCode.NO_CONNECTION,
                        LinkProblem.of(assessor.state().nodes()).orElse("The server did not answer in time."));
            }
            if (now.diagnosis().scope().isCatchingUp()) {
                return fail(
                        ExitCode.NO_CONNECTION,
                        "The server's events arrive too late to be summed up. Check the load of this machine, and its network.");
            }
            if (now.missing().contains(by == Group.CLIENT ? Statistic.CLIENTS : Statistic.PATTERNS)) {
                return fail(
                        ExitCode.BUG, "An internal error has cost these statistics. Please report it with the log.");
            }
            RelayNotice.print(assessor.state().nodes(), errors());
            MissingHistoryWarning.of(assessor.history()).ifPresent(this::warn);
            Stream<PatternSummary> matching =
                    now.patterns().stream().filter(row -> passes(row.pattern().text(), passes));
            if (by == null) {
                printRows(
                        PatternColumns.ALL,
                        matching.sorted(Comparator.comparing(
                                        row -> row.pattern().text()))
                                .toList(),
                        now.at(),
                        lookup);
            } else if (by == Group.PATTERN) {
                printAccount(AccountColumns.BY_PATTERN, matching, window, now.at(), lookup);
            } else {
                Predicate<String> isWanted = hostMatcher(lookup);
                printAccount(
                        AccountColumns.BY_CLIENT,
                        now.clients().stream().filter(row -> isWanted.test(row.host())),
                        window,
                        now.at(),
                        lookup);
            }
            return ExitCode.OK;
        }
    }

    private Predicate<String> hostMatcher(NameLookup lookup) {
        Predicate<String> passes = filter.nameMatcher();
        Optional<WholeAddress> address = filter.wholeAddress();
        return host -> SearchTexts.ofHost(host, lookup).anyMatch(passes)
                && address.stream().allMatch(whole -> whole.isHost(host));
    }

    private <R> void printAccount(
            AccountColumns<R> columns, Stream<R> rows, TimeWindow window, ClockMapping now, NameLookup lookup) {
        List<R> sorted = rows.sorted(columns.worstFirst()).toList();
        printRows(columns, sorted, now, lookup);
        if (!csv && !json) {
            sorted.stream()
                    .map(row -> columns.balance(row).recent().get(Item.OBSERVED_NANOS))
                    .max(Comparator.naturalOrder())
                    .filter(nanos -> last != null && nanos < MOST_OF_IT * window.nanos())
                    .ifPresent(
                            nanos -> errors().line("Only " + Formats.duration(nanos) + " of that time was observed."));
            errors().line("Usual values are in parentheses, and ? means unknown. ! marks a value that stands out.");
        }
    }

    private <R> void printRows(Columns<R> columns, List<R> rows, ClockMapping now, NameLookup lookup) {
        if (csv) {
            new CsvPrinter(out(), lookup).print(columns.sheet(rows, now));
        } else if (json) {
            textOut().list(rows.stream().map(columns.json(now, lookup)));
        } else {
            new SummaryTable<>(columns, lookup).print(textOut(), rows);
        }
    }

    /**
     * Applies the key filter to a key pattern such as {@code order:*}. A pattern whose stars make it too long to be a
     * key always passes.
     */
    private static boolean passes(String pattern, Predicate<Key> filter) {
        return Key.problemOf(pattern).isPresent() || filter.test(Key.of(pattern));
    }

    private void print(List<ReportedKey> keys) {
        ClockMapping now = new ClockMapping(System.nanoTime(), System.currentTimeMillis());
        NameLookup lookup = server.names();
        if (csv) {
            new CsvPrinter(out(), lookup).keys(keys, now);
            return;
        }
        if (json) {
            textOut().list(keys.stream().map(KeyColumns.ALL.json(now, lookup)));
            return;
        }
        KeyTable.print(textOut(), keys, now.nowNanos(), lookup);
    }
}
