package io.ticketing.app.cli.inspect;

import io.ticketing.observer.FirstFew;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.proto.KeyOrder;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that filter and sort keys. The server does as much of the filtering as it can. */
final class FilterOption extends KeyFilterOption {
    @Option(
            names = "--first",
            paramLabel = "COUNT",
            description = "Show only the first COUNT keys in the sort order (default: 0, all keys).")
    private int first;

    @Option(
            names = "--sort",
            paramLabel = "ORDER",
            defaultValue = "key",
            description = "Sort by key, waiters (most first), wait (longest first), lease (ending soonest first) or"
                    + " change (newest first) (default: ${DEFAULT-VALUE}).")
    private Sort sort = Sort.KEY;

    /** The values of {@code --sort}. */
    @SuppressWarnings("ImmutableEnumChecker") // The comparators have no state.
    enum Sort {
        KEY(KeyOrder.KEY_ORDER_KEY, Comparator.comparing(ReportedKey::key)),
        WAITERS(KeyOrder.KEY_ORDER_WAITERS, Comparator.comparingInt(key -> -key.waiters())),
        WAIT(
                KeyOrder.KEY_ORDER_LONGEST_WAIT,
                Comparator.comparingLong(key -> key.waiters() == 0 ? Long.MAX_VALUE : key.oldestWaiterSinceNanos())),
        LEASE(
                KeyOrder.KEY_ORDER_LEASE_REMAINING,
                Comparator.comparingLong(key ->
                        key.holder() == null ? Long.MAX_VALUE : key.holder().leaseEndsNanos())),
        CHANGE(KeyOrder.KEY_ORDER_LAST_CHANGE, Comparator.comparingLong(key -> -key.changedNanos()));

        private final KeyOrder order;
        private final Comparator<ReportedKey> comparator;

        Sort(KeyOrder order, Comparator<ReportedKey> comparator) {
            this.order = order;
            this.comparator = comparator;
        }
    }

    /**
     * Returns the subscription to send to the server. An invalid filter is reported here, before a connection is
     * opened.
     */
    ObserverSubscription subscription(boolean events) {
        return subscription(first, events, false);
    }

    private ObserverSubscription subscription(int count, boolean events, boolean fromOldest) {
        return subscription(count, sort.order, events, fromOldest);
    }

    @Override
    void validate() {
        super.validate();
        if (first < 0) {
            throw usageError("--first must be a positive count, or 0 for all keys, not " + first + ".");
        }
    }

    /**
     * Returns the subscription of a live table. It needs the events that queued the current waits, to recognise those
     * waits after a failover. The server cannot choose the longest waits, because it knows only the newest requests.
     */
    ObserverSubscription liveSubscription() {
        return subscription(sort == Sort.WAIT ? 0 : first, true, true);
    }

    /**
     * Returns a subscription to all keys with waiters if the server's answer to {@code asked} may lack the longest
     * waits. After a failover, the server orders the waits by when their clients asked again.
     */
    Optional<ObserverSubscription> widened(ObserverSubscription asked, List<ReportedKey> answer) {
        boolean isCutOff = sort == Sort.WAIT
                && asked.firstCount() > 0
                && answer.stream().filter(key -> key.waiters() > 0).count() >= asked.firstCount();
        return isCutOff ? Optional.of(subscription(0, false, false).withContendedOnly()) : Optional.empty();
    }

    /**
     * Warns about each given option that affects only a table of keys. Call it when the command prints something else,
     * such as events.
     */
    void warnWithoutTable(String printed) {
        warnIfGiven(printed, "--contended", "--expired");
        warnWithoutOrder(printed);
    }

    /**
     * Warns that {@code --gone}, {@code --first} and {@code --sort} have no effect, if they are given. Call it for
     * output that does not go through {@link #apply}.
     */
    void warnWithoutOrder(String printed) {
        warnIfGiven(printed, "--gone", "--first", "--sort");
    }

    private void warnIfGiven(String printed, String... options) {
        Stream.of(options)
                .filter(this::isGiven)
                .forEach(option ->
                        warn(option + " has no effect on " + printed + ". Choose keys with --prefix or --filter."));
    }

    /** Returns the matching keys, sorted. */
    List<ReportedKey> apply(List<ReportedKey> keys) {
        return isLimited()
                ? page(keys, first).keys()
                : keys.stream().filter(matcher(keys)).sorted(order()).toList();
    }

    /** The first matching keys, and the total number of matches. */
    record Page(List<ReportedKey> keys, int total) {}

    /** Returns the first {@code max} keys that {@link #apply} would return, without sorting the rest. */
    Page page(List<ReportedKey> keys, int max) {
        List<ReportedKey> passing = keys.stream().filter(matcher(keys)).toList();
        int total = isLimited() ? Math.min(first, passing.size()) : passing.size();
        return new Page(FirstFew.of(passing.stream(), Math.min(max, total), order()), total);
    }

    private Comparator<ReportedKey> order() {
        return sort.comparator.thenComparing(ReportedKey::key);
    }

    /** Returns whether {@code --first} limits the number of keys. */
    boolean isLimited() {
        return first > 0;
    }

    String sortName() {
        return sort.name().toLowerCase(Locale.ROOT);
    }

    void nextSort() {
        List<Sort> all = List.of(Sort.values());
        sort = all.get((all.indexOf(sort) + 1) % all.size());
    }
}
