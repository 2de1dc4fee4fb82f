package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.periods.Period;
import io.ticketing.app.operations.analysis.periods.PeriodReport;
import io.ticketing.app.operations.analysis.periods.PeriodRow;
import io.ticketing.app.operations.columns.PeriodColumns;
import io.ticketing.app.operations.platform.Bugs;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Holds the rows of patterns and clients for a day, a week or a month. A worker adds them up from the journal whenever
 * that has news, which is once a minute. Use this class only on the JavaFX thread.
 */
public final class PeriodsViewModel {
    final SortedRows<PeriodRow> patterns;
    final SortedRows<PeriodRow> clients;
    private final AccountsViewModel accounts;
    private final Executor worker;
    private final Executor fx;
    private ConsoleState state = ConsoleState.EMPTY;
    private Optional<Tables> tables = Optional.empty();
    private Map<String, JournalEntry> orderedSums = Map.of();
    private List<?> ordered = List.of();
    private boolean isWorking;

    /** A report with its rows in order. Sorting a month of short-lived hosts takes too long for the JavaFX thread. */
    private record Tables(PeriodReport report, List<PeriodRow> patterns, List<PeriodRow> clients) {
        static Tables of(PeriodReport report) {
            return new Tables(
                    report, PeriodColumns.BY_PATTERN.worstFirst(report), PeriodColumns.BY_CLIENT.worstFirst(report));
        }
    }

    /** Creates the model. It has the range, the filter and the chosen rows of the live figures. */
    public PeriodsViewModel(AccountsViewModel accounts, Executor worker, Executor fx) {
        this.accounts = accounts;
        this.worker = worker;
        this.fx = fx;
        patterns = accounts.patterns.sibling(
                PeriodColumns.BY_PATTERN, row -> new Subject.OfPattern(new KeyPattern(row.name())));
        clients = accounts.clients.sibling(PeriodColumns.BY_CLIENT, row -> new Subject.OfAddress(row.name()));
        accounts.filterProperty().addListener((_, _, typed) -> {
            // What the filter asks for may be among the others.
            RowFilter filter = new RowFilter(typed, accounts.lookup());
            patterns.filter(row -> row.isOthers() || filter.finds(new KeyPattern(row.name())));
            clients.filter(row -> row.isOthers() || filter.findsHost(row.name()));
        });
    }

    void accept(ConsoleState next) {
        if (!next.target().equals(state.target())) {
            tables = Optional.empty();
            ordered = List.of();
        }
        state = next;
    }

    /** Returns the sums of the chosen period, once they have been added up. */
    Optional<PeriodReport> report() {
        return tables().map(Tables::report);
    }

    private Optional<Tables> tables() {
        return tables.filter(
                known -> isRead() && period().equals(Optional.of(known.report().period())));
    }

    private Optional<Period> period() {
        return accounts.rangeProperty().get().period();
    }

    private boolean isRead() {
        return state.journal().hasClock()
                && state.journal().isReadFrom(state.nodes(), JournalDepth.JOURNAL_DEPTH_CONCLUSIONS);
    }

    ConsoleState state() {
        return state;
    }

    /** Orders a new report if one is due, and follows the last one. {@code onNews} runs when another has arrived. */
    @SuppressWarnings("ReferenceEquality") // A journal keeps the map of a kind that has no news.
    void update(long nowNanos, long paceNanos, Runnable onNews) {
        Journal journal = state.journal();
        long nowMillis = journal.clock().wallMillisAt(nowNanos);
        Map<String, JournalEntry> sums = journal.of(JournalEntry.KindCase.SUMS);
        period().filter(_ -> isRead() && !isWorking).ifPresent(period -> {
            List<?> order = List.of(period, period.stepAt(nowMillis), state.target());
            if (!order.equals(ordered) || sums != orderedSums) {
                ordered = order;
                orderedSums = sums;
                work(() -> Tables.of(PeriodReport.of(journal, period, nowMillis)), order, onNews);
            }
        });
        patterns.take(tables().map(Tables::patterns).orElse(List.of()), Diagnosis.NONE, paceNanos);
        clients.take(tables().map(Tables::clients).orElse(List.of()), Diagnosis.NONE, paceNanos);
    }

    private void work(Supplier<Tables> job, List<?> order, Runnable onNews) {
        isWorking = true;
        var _ = CompletableFuture.supplyAsync(job, worker)
                .whenCompleteAsync(
                        (made, bug) -> {
                            isWorking = false;
                            if (bug != null) {
                                Bugs.report("the sums of a period", bug);
                            } else if (order.equals(ordered)) {
                                tables = Optional.of(made);
                                onNews.run();
                            }
                        },
                        fx);
    }
}
