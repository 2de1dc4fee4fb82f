package io.ticketing.app.console.views.patterns;

import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.columns.AccountColumns;
import io.ticketing.app.operations.columns.PatternColumns;
import io.ticketing.app.operations.columns.SearchTexts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;

/** Holds the three tables of the Patterns view, with their time window, their filter and the chosen pattern. Use this class only on the JavaFX thread. */
public final class PatternsViewModel {
    enum Part {
        BY_PATTERN,
        BY_CLIENT,
        LEASES
    }

    final SortedRows<PatternSummary> patterns = new SortedRows<>(
            AccountColumns.BY_PATTERN, row -> row.pattern().text(), AccountColumns.BY_PATTERN.worstFirst());
    final SortedRows<ClientBalance> clients =
            new SortedRows<>(AccountColumns.BY_CLIENT, ClientBalance::host, AccountColumns.BY_CLIENT.worstFirst());
    final SortedRows<PatternSummary> leases = new SortedRows<>(
            PatternColumns.ALL,
            row -> row.pattern().text(),
            PatternColumns.ALL.get("VERDICT").order(true, 0));

    private final InsightSource source;
    private final NameLookup lookup;
    private final ObjectProperty<Part> part = new SimpleObjectProperty<>(Part.BY_PATTERN);
    private final ObjectProperty<TimeWindow> window = new SimpleObjectProperty<>(InsightQuery.DEFAULT.patternWindow());
    private Optional<KeyPattern> chosen = Optional.empty();

    public PatternsViewModel(InsightSource source, NameLookup lookup) {
        this.source = source;
        this.lookup = lookup;
        window.addListener((_, _, next) -> source.query(query -> query.withPatternWindow(next)));
    }

    ObjectProperty<Part> partProperty() {
        return part;
    }

    ObjectProperty<TimeWindow> windowProperty() {
        return window;
    }

    /** Shows only the rows that the typed text finds. The chosen pattern is given up, because it may not be among them. */
    void filter(String typed) {
        String wanted = typed.strip().toLowerCase(Locale.ROOT);
        Predicate<String> isFound = text -> KeyPattern.finds(wanted, text.toLowerCase(Locale.ROOT));
        Predicate<PatternSummary> passes = row -> row.pattern().matches(typed.strip())
                || SearchTexts.ofPattern(row, lookup).anyMatch(isFound);
        chosen = Optional.empty();
        patterns.filter(passes);
        leases.filter(passes);
        clients.filter(row -> SearchTexts.ofClient(row, lookup).anyMatch(isFound));
    }

    /** Chooses a pattern, or none. It stays chosen while it has no row, and is selected when it gets one. */
    void choose(Optional<KeyPattern> pattern) {
        chosen = pattern;
    }

    Optional<KeyPattern> chosen() {
        return chosen;
    }

    /** Returns the row of the chosen pattern, or the first row while none is chosen. */
    Optional<LiveRow<PatternSummary>> selectedIn(SortedRows<PatternSummary> rows) {
        return rows.shown().stream()
                .filter(row -> chosen.map(row.value().pattern()::equals).orElse(true))
                .findFirst();
    }

    /** Updates one table from the newest statistics, if they cover the chosen time window. */
    void update(Part which, long paceNanos) {
        InsightSnapshot next = source.newest();
        if (next.query().patternWindow() == window.get()) {
            switch (which) {
                case BY_PATTERN -> patterns.take(next.patterns(), paceNanos);
                case BY_CLIENT -> clients.take(next.clients(), paceNanos);
                case LEASES -> leases.take(next.patterns(), paceNanos);
            }
        }
    }
}
