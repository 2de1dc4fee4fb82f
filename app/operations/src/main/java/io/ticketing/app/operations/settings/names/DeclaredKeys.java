package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the table of names tells the analysis about keys. Instances are immutable, and equal if they declare the same. */
public final class DeclaredKeys {
    private static final Comparator<Rule> MOST_SPECIFIC_FIRST = Comparator.comparingInt(Rule::specificity)
            .reversed()
            .thenComparing(rule -> rule.pattern().isEmpty())
            .thenComparing(rule -> rule.pattern().map(KeyPattern::text).orElse(""));

    /** Nothing is declared. */
    public static final DeclaredKeys NONE = new DeclaredKeys(List.of(), Map.of());

    private final List<String> prefixes;
    private final Map<String, Expectation> byPrefix;
    private final Map<KeyPattern, Expectation> byPattern;

    /** The rules by the text with which their keys begin, so that a key is compared with only a few of them. */
    private final Map<String, List<Rule>> byStart = new HashMap<>();

    private final int[] startLengths;
    private final boolean isShared;

    /** A declaration for a pattern, or else for a prefix. */
    private record Rule(Optional<KeyPattern> pattern, int specificity, Expectation expectation) {}

    /** Creates declarations for prefixes only. */
    public DeclaredKeys(List<String> prefixes, Map<String, Expectation> byPrefix) {
        this(prefixes, byPrefix, Map.of());
    }

    /** Creates declarations for prefixes and for patterns. A pattern without a star is a single key. */
    public DeclaredKeys(
            List<String> prefixes, Map<String, Expectation> byPrefix, Map<KeyPattern, Expectation> byPattern) {
        this(prefixes, byPrefix, byPattern, false);
    }

    private DeclaredKeys(
            List<String> prefixes,
            Map<String, Expectation> byPrefix,
            Map<KeyPattern, Expectation> byPattern,
            boolean isShared) {
        this.isShared = isShared;
        this.prefixes = List.copyOf(prefixes);
        this.byPrefix = Map.copyOf(byPrefix);
        this.byPattern = Map.copyOf(byPattern);
        byPrefix.forEach((prefix, expected) -> add(prefix, new Rule(Optional.empty(), prefix.length(), expected)));
        byPattern.forEach((pattern, expected) ->
                add(pattern.text().split("\\*", 2)[0], new Rule(Optional.of(pattern), specificity(pattern), expected)));
        this.startLengths = byStart.keySet().stream()
                .mapToInt(String::length)
                .distinct()
                .sorted()
                .toArray();
    }

    private void add(String start, Rule rule) {
        byStart.computeIfAbsent(start, _ -> new ArrayList<>()).add(rule);
    }

    /** Ranks the patterns that match one key: the key itself is highest, and the others count their fixed characters. */
    public static int specificity(KeyPattern pattern) {
        return pattern.hasId() ? pattern.text().replace("*", "").length() : Integer.MAX_VALUE;
    }

    /** Returns the key prefixes that belong to a service, which help to group keys into patterns. */
    public List<String> prefixes() {
        return prefixes;
    }

    /** Returns the longest of the {@link #prefixes} that a key begins with. Keys with the same one share their service. */
    public Optional<String> prefixOf(Key key) {
        String text = key.text();
        return prefixes.stream().filter(text::startsWith).max(Comparator.comparingInt(String::length));
    }

    /** Returns whether any row declares a longest hold. */
    public boolean hasLongestHold() {
        return Stream.concat(byPrefix.values().stream(), byPattern.values().stream())
                .anyMatch(expected -> expected.longestHold().isPresent());
    }

    /** Returns whether a diagnosis may find more with these declarations than without them. */
    public boolean mayRevealTrouble() {
        return Stream.concat(byPrefix.values().stream(), byPattern.values().stream())
                .anyMatch(expected ->
                        expected.longestHold().isPresent() || expected.use().equals(Optional.of(KeyUse.MUTEX)));
    }

    /** Returns what is declared for a key. The use and the longest hold each come from the most specific row that has one. */
    public Expectation of(Key key) {
        if (byStart.isEmpty()) {
            return Expectation.NONE;
        }
        List<Rule> rules = rulesOf(key);
        rules.sort(MOST_SPECIFIC_FIRST);
        Expectation found = Expectation.NONE;
        for (Rule rule : rules) {
            found = found.or(rule.expectation());
        }
        return found;
    }

    /** Returns what is declared for the keys, prefixes and patterns that this pattern matches. */
    public Stream<Expectation> within(KeyPattern pattern) {
        return Stream.concat(
                byPrefix.entrySet().stream()
                        .filter(row -> pattern.matches(row.getKey()))
                        .map(Map.Entry::getValue),
                byPattern.entrySet().stream()
                        .filter(row -> pattern.matches(row.getKey().text()))
                        .map(Map.Entry::getValue));
    }

    DeclaredKeys asShared() {
        return new DeclaredKeys(prefixes, byPrefix, byPattern, true);
    }

    boolean addsNothingToShared(DeclaredKeys other) {
        return other.isShared && byPrefix.equals(other.byPrefix) && byPattern.equals(other.byPattern);
    }

    /**
     * Returns a short text that is the same for the same uses and longest holds. It is empty if there are none, or only those
     * that a monitor has shared. These are not the reader's own, even while the monitor's table and diagnosis differ in age.
     */
    public String digest() {
        if (isShared) {
            return "";
        }
        String rows = Stream.concat(
                        byPrefix.entrySet().stream().map(row -> rowOf("prefix " + row.getKey(), row.getValue())),
                        byPattern.entrySet().stream()
                                .map(row -> rowOf("pattern " + row.getKey().text(), row.getValue())))
                .sorted()
                .collect(Collectors.joining());
        return rows.isEmpty()
                ? ""
                : UUID.nameUUIDFromBytes(rows.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private static String rowOf(String keys, Expectation expected) {
        return expected.isEmpty()
                ? ""
                : keys + '\0' + expected.use().map(Enum::name).orElse("") + '\0' + expected.longestHoldNanos() + '\0';
    }

    private List<Rule> rulesOf(Key key) {
        String text = key.text();
        List<Rule> rules = new ArrayList<>();
        for (int i = 0; i < startLengths.length && startLengths[i] <= text.length(); i++) {
            for (Rule rule : byStart.getOrDefault(text.substring(0, startLengths[i]), List.of())) {
                if (rule.pattern().isEmpty() || rule.pattern().get().matches(key)) {
                    rules.add(rule);
                }
            }
        }
        return rules;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof DeclaredKeys that
                        && isShared == that.isShared
                        && prefixes.equals(that.prefixes)
                        && byPrefix.equals(that.byPrefix)
                        && byPattern.equals(that.byPattern));
    }

    @Override
    public int hashCode() {
        return Objects.hash(prefixes, byPrefix, byPattern, isShared);
    }

    @Override
    public String toString() {
        return "DeclaredKeys" + List.of(prefixes, byPrefix, byPattern);
    }
}
