package io.ticketing.app.console.views.actions;

import io.ticketing.app.console.views.actions.audit.AuditColumns;
import io.ticketing.app.console.views.actions.audit.AuditContent;
import io.ticketing.app.console.views.actions.requests.RequestColumns;
import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.RowSource;
import io.ticketing.app.operations.output.export.TableSnapshot;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.RequestEntry;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Lists this window's requests together with those in the audit file. A worker reads the file and builds the list,
 * because one force release can add 20,000 rows. Use this class only on the JavaFX thread.
 */
public final class ActionsViewModel {
    /** Commands and other windows write to the file too. */
    private static final long LOOK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final AuditFile file;
    private final Function<RequestEntry, String> auditIds;
    private final NameLookup names;
    private final Supplier<ClockMapping> clock;
    private final Executor worker;
    private final Executor fx;
    private final ActionColumns columns;
    private final ReadOnlyObjectWrapper<Listing> listing =
            new ReadOnlyObjectWrapper<>(new Listing(AuditContent.NONE, List.of()));
    private List<RequestEntry> requests = List.of();
    private String filter = "";
    private Optional<Comparator<ActionRow>> order = Optional.empty();
    private boolean isOutdated = true;
    private boolean isWorking;
    private long lookedNanos;
    /** A lease can run out without any change of the requests. */
    private long listedLosses;

    /** The rows that pass the filter, and the content of the file from which they were built. */
    record Listing(AuditContent audit, List<ActionRow> rows) {}

    /**
     * Creates the model without reading the file.
     *
     * @param auditIds returns the id that a request of this window has in the file; any thread may call it
     * @param worker reads the file
     * @param fx runs tasks on the JavaFX thread
     */
    public ActionsViewModel(
            AuditFile file,
            Function<RequestEntry, String> auditIds,
            NameLookup names,
            Supplier<ClockMapping> clock,
            Executor worker,
            Executor fx) {
        this.file = file;
        this.auditIds = auditIds;
        this.names = names;
        this.clock = clock;
        this.worker = worker;
        this.fx = fx;
        this.columns = new ActionColumns(names);
    }

    Path path() {
        return file.path();
    }

    NameLookup names() {
        return names;
    }

    ClockMapping now() {
        return clock.get();
    }

    String idOf(RequestEntry request) {
        return auditIds.apply(request);
    }

    ActionColumns columns() {
        return columns;
    }

    ReadOnlyObjectProperty<Listing> listingProperty() {
        return listing.getReadOnlyProperty();
    }

    /** Returns the id of the row of this window's latest request, or of its first lock if it releases several. */
    Optional<String> newestId() {
        return requests.stream()
                .findFirst()
                .map(entry -> auditIds.apply(entry.singleRequests().getFirst()));
    }

    @SuppressWarnings("ReferenceEquality") // The list is large, and is the same object while unchanged.
    void setRequests(List<RequestEntry> next) {
        isOutdated |= next != requests;
        requests = next;
    }

    void setFilter(String text) {
        filter = text;
        isOutdated = true;
    }

    /** Sorts by a column. An empty id restores the usual order. */
    void sortBy(String columnId, boolean isAscending) {
        order = columnId.isEmpty()
                ? Optional.empty()
                : Optional.of(columns.get(columnId).order(isAscending, 0));
        isOutdated = true;
    }

    /** Brings the list up to date. Call it only while the list is shown, so that a hidden list costs nothing. */
    void tick(long nowNanos) {
        long losses = requests.stream()
                .filter(entry -> entry.lossAt(nowNanos).isPresent())
                .count();
        isOutdated |= losses != listedLosses;
        listedLosses = losses;
        if (isWorking || (!isOutdated && nowNanos - lookedNanos < LOOK_EVERY_NANOS)) {
            return;
        }
        Listing before = listing.get();
        boolean wasOutdated = isOutdated;
        Function<AuditContent, List<ActionRow>> rows = rowsAsOfNow();
        lookedNanos = nowNanos;
        isOutdated = false;
        isWorking = true;
        worker.execute(() -> {
            AuditContent audit = before.audit().refreshed(file);
            Listing next =
                    wasOutdated || !audit.equals(before.audit()) ? new Listing(audit, rows.apply(audit)) : before;
            fx.execute(() -> {
                isWorking = false;
                listing.set(next);
            });
        });
    }

    /** Captures the requests, the filter and the order, so that another thread can build the rows. */
    private Function<AuditContent, List<ActionRow>> rowsAsOfNow() {
        List<RequestEntry> own = requests;
        Predicate<ActionRow> passes = columns.matching(filter);
        Optional<Comparator<ActionRow>> chosen = order;
        ClockMapping now = clock.get();
        return audit -> {
            Stream<ActionRow> rows =
                    ActionRow.merge(own, audit.rows(), auditIds, now).stream().filter(passes);
            return chosen.map(rows::sorted).orElse(rows).toList();
        };
    }

    /** Returns the rows of the audit file that pass the filter. The file is read when the export is written. */
    TableSnapshot auditExport() {
        Function<AuditContent, List<ActionRow>> rows = rowsAsOfNow();
        return new AuditColumns().sheet(consumer -> {
            AuditContent audit = AuditContent.NONE.refreshed(file);
            audit.failure().ifPresent(consumer::leaveOut);
            RowSource.of(rows.apply(audit).stream()
                            .flatMap(row -> row.audit().stream())
                            .toList())
                    .forEach(consumer);
        });
    }

    /** Returns this window's requests that pass the filter, with the fields that the audit file lacks. */
    TableSnapshot requestsExport() {
        Function<AuditContent, List<ActionRow>> rows = rowsAsOfNow();
        ClockMapping now = clock.get();
        return () -> new RequestColumns(names())
                .sheet(
                        rows.apply(AuditContent.NONE.refreshed(file)).stream()
                                .flatMap(row -> row.request().stream())
                                .toList(),
                        now);
    }
}
