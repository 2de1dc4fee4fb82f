package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.operations.analysis.ClientFacts;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.Statistic;
import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.client.ClientScope;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.periods.ContentionRange;
import io.ticketing.app.operations.analysis.periods.PeriodRow;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionStatistics;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.columns.AccountColumns;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

/**
 * Holds the rows of patterns, clients and contended keys, with their period and their filter. Use this class only on the
 * JavaFX thread.
 */
public final class AccountsViewModel {
    final SortedRows<PatternSummary> patterns = new SortedRows<>(
            AccountColumns.BY_PATTERN,
            row -> new Subject.OfPattern(row.pattern()),
            AccountColumns.BY_PATTERN.worstFirst());
    final SortedRows<ClientBalance> clients = new SortedRows<>(
            AccountColumns.BY_CLIENT, row -> new Subject.OfAddress(row.host()), AccountColumns.BY_CLIENT.worstFirst());

    /** The contended keys of the pattern whose details are shown. */
    final SortedRows<ContentionStatistics> keys;

    private final InsightSource source;
    private final Supplier<Diagnosis> diagnosis;
    private final NameLookup lookup;
    private final StringProperty filter = new SimpleStringProperty("");
    private final BooleanProperty isClientOpened = new SimpleBooleanProperty();
    private Optional<ClientScope> asked = Optional.empty();
    private final ObjectProperty<ContentionRange> range = new SimpleObjectProperty<>(ContentionRange.USUAL);

    /**
     * Creates the model.
     *
     * @param diagnosis supplies the findings by which rows are marked
     */
    public AccountsViewModel(InsightSource source, Supplier<Diagnosis> diagnosis, NameLookup lookup) {
        this.source = source;
        this.diagnosis = diagnosis;
        this.lookup = lookup;
        this.keys = new SortedRows<>(
                new ContentionColumns(lookup, () -> range.get().window()),
                row -> new Subject.OfKey(row.key()),
                ContentionColumns.WORST_FIRST);
        range.addListener((_, _, next) -> {
            source.query(query -> query.withWindow(next.window()));
            if (next.period().isPresent()) {
                closeOpened();
                shownClient().filter(Subject.OfName.class::isInstance).ifPresent(this::reveal);
            }
        });
        filter.addListener((_, _, typed) -> applyFilter(new RowFilter(typed, lookup)));
    }

    /** Returns the text that the rows of patterns and clients must match. */
    public StringProperty filterProperty() {
        return filter;
    }

    /** Returns the period that all statistics of the view cover. */
    public ObjectProperty<ContentionRange> rangeProperty() {
        return range;
    }

    NameLookup lookup() {
        return lookup;
    }

    private void applyFilter(RowFilter wanted) {
        closeOpened();
        patterns.filter(wanted::finds);
        clients.filter(row -> wanted.findsHost(row.host()));
    }

    /** Chooses a pattern, and clears the filter unless that lets it pass. */
    public void reveal(Subject.OfPattern pattern) {
        if (patterns.isHidden(pattern)) {
            filter.set("");
        }
        patterns.reveal(pattern);
    }

    /** Chooses a client, and clears the filter unless that lets it pass. For a day or more, a name finds the rows of its hosts. */
    public void reveal(Subject.OfClient client) {
        if (client instanceof Subject.OfName && isLong()) {
            clients.choose(Optional.empty());
            filter.set(client.text());
            return;
        }
        if (clients.isHidden(client)) {
            filter.set("");
        }
        clients.reveal(client);
    }

    private boolean isLong() {
        return range.get().period().isPresent();
    }

    /** Chooses a client, and shows its details in place of the live table. */
    public void open(Subject.OfClient client) {
        reveal(client);
        isClientOpened.set(!isLong());
    }

    /** Shows the table of clients again. */
    public void closeOpened() {
        if (isClientOpened.get()) {
            shownClient().ifPresent(clients::reveal);
        }
        isClientOpened.set(false);
    }

    /** Returns whether the details of the chosen client take the place of the table. */
    public ObservableValue<Boolean> isClientOpened() {
        return isClientOpened;
    }

    /** Returns the pattern that the user has chosen. */
    public Optional<Subject> chosenPattern() {
        return patterns.chosen();
    }

    /** Returns the client that the user has chosen. */
    public Optional<Subject> chosenClient() {
        return clients.chosen();
    }

    /** Returns the client whose details are shown. The rows that sum up unknown or other clients have none. */
    Optional<Subject.OfClient> shownClient() {
        return clients.detailed()
                .map(Subject.OfClient.class::cast)
                .filter(known -> !known.text().isEmpty() && !known.text().equals(PeriodRow.OTHERS));
    }

    /** Asks for the facts about a client, or about none. Returns them once they have been computed. */
    Optional<ClientFacts> factsOf(Optional<Subject.OfClient> client) {
        Optional<ClientScope> scope = client.map(known -> new ClientScope(known, lookup.table()));
        if (!scope.equals(asked)) {
            asked = scope;
            source.query(query -> query.withClient(scope));
        }
        return Optional.of(source.newest())
                .filter(newest -> scope.isPresent() && newest.query().client().equals(scope))
                .filter(newest -> !newest.missing().contains(Statistic.CLIENT_FACTS))
                .map(InsightSnapshot::clientFacts);
    }

    /** Returns the host whose finding stands for a client. For a name, that is the host with the most important one. */
    Optional<Subject> troubledHostOf(Subject.OfClient client) {
        if (client instanceof Subject.OfAddress) {
            return Optional.of(client);
        }
        ClientScope scope = new ClientScope(client, lookup.table());
        return diagnosis.get().active().stream()
                .flatMap(finding -> finding.clients().stream()
                        .filter(known -> scope.includes(known.address()))
                        .map(ClientSnapshot::details)
                        .filter(finding::isAbout))
                .findFirst();
    }

    /** Clears the filter, the rows and the choice among them. */
    public void clear() {
        filter.set("");
        closeOpened();
        List.of(patterns, clients, keys).forEach(SortedRows::clear);
    }

    void updatePatterns(long paceNanos) {
        answer().ifPresent(snapshot -> {
            patterns.take(snapshot.patterns(), diagnosis.get(), paceNanos);
            Optional<Subject> detailed = patterns.detailed();
            keys.take(
                    snapshot.rows().stream()
                            .filter(row -> detailed.equals(Optional.of(new Subject.OfPattern(row.pattern()))))
                            .toList(),
                    diagnosis.get(),
                    paceNanos);
        });
    }

    void updateClients(long paceNanos) {
        answer().ifPresent(snapshot -> clients.take(snapshot.clients(), diagnosis.get(), paceNanos));
    }

    /** Returns the contended keys of all patterns, for an export. */
    List<ContentionStatistics> allKeys() {
        return source.newest().rows().stream()
                .sorted(ContentionColumns.WORST_FIRST)
                .toList();
    }

    /** Returns the newest statistics if they cover the chosen period. */
    private Optional<InsightSnapshot> answer() {
        return Optional.of(source.newest())
                .filter(next -> next.query().window() == range.get().window());
    }
}
