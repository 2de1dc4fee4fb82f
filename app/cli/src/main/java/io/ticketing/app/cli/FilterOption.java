package io.ticketing.app.cli;

import io.ticketing.app.release.HolderStates;
import io.ticketing.observer.FirstFew;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.proto.KeyOrder;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Which keys, and in which order. What the server can filter, it filters. */
final class FilterOption extends CommandPart {
    @Option(names = "--prefix", paramLabel = "TEXT", description = "Keys that begin with this.")
    private String prefix = "";

    @Mixin
    private EscapedOption escaped = new EscapedOption();

    @Option(
            names = "--filter",
            paramLabel = "TEXT",
            description = "Keys that contain this; between slashes a regular expression.")
    private String filter = "";

    @Option(names = "--contended", description = "Only keys with waiters.")
    private boolean contended;

    @Option(names = "--expired", description = "Only keys whose lease has ended.")
    private boolean expired;

    @Option(names = "--gone", description = "Only keys whose holder's connections have closed.")
    private boolean gone;

    @Option(
            names = "--first",
            paramLabel = "COUNT",
            description = "Only the first this many by the order; 0 for all (default).")
    private int first;

    @Option(
            names = "--sort",
            paramLabel = "ORDER",
            defaultValue = "key",
            description = "key, waiters, wait, lease or change (default: key).")
    private Sort sort = Sort.KEY;

    /** The orders. */
    @SuppressWarnings("ImmutableEnumChecker") // The comparators have no state.
    enum Sort {
        KEY(KeyOrder.KEY_ORDER_KEY, Comparator.comparing(ObservedKey::key)),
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
        private final Comparator<ObservedKey> comparator;

        Sort(KeyOrder order, Comparator<ObservedKey> comparator) {
            this.order = order;
            this.comparator = comparator;
        }
    }

    /** What the server is asked for; a wrong filter is told here, before anything is connected. */
    ObserverSubscription subscription(boolean events) {
        if (!problem().isEmpty()) {
            throw wrong("--filter is no regular expression: " + problem());
        }
        if (first < 0) {
            throw wrong("--first is a count, or 0 for all, not " + first + ".");
        }
        return new ObserverSubscription(
                prefix(),
                contended,
                expired,
                filter.isEmpty() && !gone ? first : 0,
                sort.order,
                Set.of(),
                events,
                false,
                1_000);
    }

    /** For output that is no table of keys at one moment: says which of the given options need one. */
    void warnWithoutTable(String printed) {
        warnIfGiven(printed, "--contended", "--expired");
        warnWithoutOrder(printed);
    }

    /** For output that does not go through {@link #apply}. */
    void warnWithoutOrder(String printed) {
        warnIfGiven(printed, "--gone", "--first", "--sort");
    }

    private void warnIfGiven(String printed, String... options) {
        Stream.of(options)
                .filter(this::isGiven)
                .forEach(option ->
                        warn(option + " has no effect on " + printed + ". Choose keys with --prefix or --filter."));
    }

    /** Those that pass, in their order. */
    List<ObservedKey> apply(List<ObservedKey> keys) {
        return isLimited()
                ? page(keys, first).keys()
                : keys.stream().filter(matcher(keys)).sorted(order()).toList();
    }

    /** The first keys of so many in all. */
    record Page(List<ObservedKey> keys, int total) {}

    /** The beginning of {@link #apply}, for which the others need not be sorted. */
    Page page(List<ObservedKey> keys, int most) {
        List<ObservedKey> passing = keys.stream().filter(matcher(keys)).toList();
        int total = isLimited() ? Math.min(first, passing.size()) : passing.size();
        return new Page(FirstFew.of(passing.stream(), Math.min(most, total), order()), total);
    }

    private Comparator<ObservedKey> order() {
        return sort.comparator.thenComparing(ObservedKey::key);
    }

    /** What a server would send for the {@link #subscription} at this instant: a recording has all keys. */
    Predicate<ObservedKey> subscribedAt(long nanos) {
        String beginning = prefix();
        return key -> key.key().text().startsWith(beginning)
                && (!contended || key.waiters() > 0)
                && (!expired || key.isExpiredAt(nanos));
    }

    private Predicate<ObservedKey> matcher(List<ObservedKey> keys) {
        Predicate<Key> passes = keyMatcher();
        Predicate<ObservedKey> isWantedHolder = gone ? HolderStates.among(keys::stream)::isGone : _ -> true;
        return key -> passes.test(key.key()) && isWantedHolder.test(key);
    }

    /** Which keys the text lets pass; none while it has a {@link #problem}. */
    Predicate<Key> keyMatcher() {
        if (filter.isEmpty()) {
            return _ -> true;
        }
        if (isPattern()) {
            return problem().isEmpty() ? matching(pattern().asPredicate()) : _ -> false;
        }
        String wanted = filter.toLowerCase(Locale.ROOT);
        return key -> KeyText.escaped(key).toLowerCase(Locale.ROOT).contains(wanted)
                || key.text().toLowerCase(Locale.ROOT).contains(wanted);
    }

    /** Which keys the prefix and the text let pass; a wrong text is told here. */
    Predicate<Key> checkedKeys() {
        var _ = subscription(false);
        Predicate<Key> passes = keyMatcher();
        String beginning = prefix();
        return key -> key.text().startsWith(beginning) && passes.test(key);
    }

    private String prefix() {
        return escaped.read(prefix);
    }

    private boolean isPattern() {
        return filter.length() > 1 && filter.startsWith("/") && filter.endsWith("/");
    }

    private static Predicate<Key> matching(Predicate<String> pattern) {
        return key -> pattern.test(key.text());
    }

    private Pattern pattern() {
        return Pattern.compile(filter.substring(1, filter.length() - 1));
    }

    /** Why the text is no regular expression, or empty. */
    String problem() {
        try {
            var _ = isPattern() ? pattern() : null;
            return "";
        } catch (PatternSyntaxException bad) {
            return bad.getDescription();
        }
    }

    /** Whether only the first keys are wanted. */
    boolean isLimited() {
        return first > 0;
    }

    String text() {
        return filter;
    }

    void clearText() {
        filter = "";
    }

    /** Adds a typed letter to the text, or takes one away at a backspace. */
    void type(char letter) {
        if (letter == 127 || letter == '\b') {
            filter = filter.isEmpty() ? "" : filter.substring(0, filter.offsetByCodePoints(filter.length(), -1));
        } else if (!Character.isISOControl(letter)) {
            filter += letter;
        }
    }

    String sortName() {
        return sort.name().toLowerCase(Locale.ROOT);
    }

    void nextSort() {
        List<Sort> all = List.of(Sort.values());
        sort = all.get((all.indexOf(sort) + 1) % all.size());
    }
}
