package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.EnglishLocale;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.connection.LinkProblem;
import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.connection.RelayNotice;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.cli.base.terminal.CsvPrinter;
import io.ticketing.app.operations.analysis.Assessment;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.Statistic;
import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.columns.AccountColumns;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.columns.KeyColumns;
import io.ticketing.app.operations.columns.PatternColumns;
import io.ticketing.app.operations.columns.SearchTexts;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.history.ServerAssessor;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.ReadersNames;
import io.ticketing.app.operations.state.Grace;
import io.ticketing.app.operations.state.clients.WholeAddress;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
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
            "  ticketing keys --by client"
        })
public final class KeysCommand extends BaseCommand {
    private static final long TIMEOUT_SECONDS = 15;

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
            description =
                    "Sum up the requests, failures, holds and waits of the last 5 minutes by pattern or by client,"
                            + " each beside its usual value.")
    private @Nullable Group by;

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
        if (patterns || by != null) {
            if (node != null) {
                throw usageError("--node cannot be combined with --patterns or --by, which need the leader's events.");
            }
            return printSummary();
        }
        ObserverSubscription subscription = filter.subscription(false);
        OptionalInt slot = node == null ? OptionalInt.empty() : OptionalInt.of(slotOf(node));
        return printKeys(server.observedTarget(), subscription, slot);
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

    private ExitCode printSummary() throws InterruptedException {
        EnglishLocale.makeDefault();
        Predicate<Key> passes = filter.validatedKeyMatcher();
        filter.warnWithoutTable(by == Group.CLIENT ? "clients" : "patterns");
        Target target = server.observedTarget();
        ReadersNames lookup = server.readersNames();
        try (ServerAssessor assessor =
                new ServerAssessor(target, ObservedTable.overTcp(target), InsightQuery.DEFAULT, List.of())) {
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
                printAccount(AccountColumns.BY_PATTERN, matching, now.at(), lookup);
            } else {
                printAccount(AccountColumns.BY_CLIENT, clients(now, lookup), now.at(), lookup);
            }
            return ExitCode.OK;
        }
    }

    private Stream<ClientBalance> clients(Assessment now, NameLookup lookup) {
        Predicate<String> passes = filter.nameMatcher();
        Optional<WholeAddress> address = filter.wholeAddress();
        return now.clients().stream()
                .filter(row -> SearchTexts.ofHost(row.host(), lookup).anyMatch(passes))
                .filter(row -> address.stream().allMatch(whole -> whole.isHost(row.host())));
    }

    private <R> void printAccount(AccountColumns<R> columns, Stream<R> rows, ClockMapping now, NameLookup lookup) {
        printRows(columns, rows.sorted(columns.worstFirst()).toList(), now, lookup);
        if (!csv && !json) {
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
