package io.ticketing.app.operations.analysis.grouping;

import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.proto.UsualGrouping;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a bounded set of patterns. A key's {@link KeyShape} is its pattern until {@link Siblings} or
 * {@link ScatteredFamily} finds too many similar ones. Those searches run only when a pattern is new or is first waited
 * for, so most keys cost one look-up. This class is not thread-safe.
 */
final class PatternCatalog {
    private static final int MAX_KNOWN = 1_000;
    private static final int MAX_LEARNED = 400;
    private static final int MAX_WITH_TOKENS = 100;
    private static final int MAX_PINNED_JOBS = 100;

    /** A key that is tried and granted this often is a named job, whose figures a merger would hide. */
    private static final int MIN_JOB_RUNS = 3;

    /** The runs of a job must span this time, because a key that is used once may be taken several times in a row. */
    private static final long MIN_JOB_AGE_NANOS = 60_000_000_000L;

    private static final int MAX_EMERGED = 40;
    private static final int MAX_EMERGING = 16;
    private static final int MIN_KEYS_TO_EMERGE = 8;

    private final Map<String, KnownPattern> known = new LinkedHashMap<>();

    /** The results of mergers, oldest first. Unlike a shape, each takes every new key that it matches. */
    private final List<KnownPattern> learned = new ArrayList<>();

    /** The shapes with random tokens. They also take the few tokens that happen to look like words. */
    private final List<KnownPattern> withTokens = new ArrayList<>();

    /** The keys of the latest shapes that a broad pattern took. Only a frequent shape stays long enough to emerge. */
    private final Map<String, Set<String>> emerging = new BoundedMap<>(MAX_EMERGING, true);

    private int pinnedJobs;
    private int emerged;
    private int version;

    /** Returns a number that rises whenever the pattern of an earlier key may have changed. */
    int version() {
        return version;
    }

    boolean contains(KeyPattern pattern) {
        return known.containsKey(pattern.text());
    }

    KnownPattern of(String key) {
        KeyShape shape = KeyShape.of(key);
        KnownPattern found = find(key, shape);
        if (found != null) {
            return found;
        }
        KnownPattern added = add(shape.text(), key);
        mergeAround(added);
        found = find(key, shape);
        return found != null ? found : added;
    }

    void granted(KnownPattern pattern, boolean wasWillingToWait, long atNanos) {
        if (pattern.grants++ == 0) {
            pattern.firstGrantNanos = atNanos;
        }
        if (wasWillingToWait && !pattern.isWaitedFor) {
            pattern.isWaitedFor = true;
            mergeAround(pattern);
        }
        boolean recurs = pattern.grants >= MIN_JOB_RUNS && atNanos - pattern.firstGrantNanos >= MIN_JOB_AGE_NANOS;
        if (recurs && pattern.isLoose() && !pattern.isWaitedFor && !pattern.pattern.hasId()) {
            pinIfRoom(pattern);
        }
    }

    /** Exempts a pattern from merging. Shapes that have emerged and named jobs each have their own limit. */
    private void pinIfRoom(KnownPattern pattern) {
        if (pattern.pattern.hasId() && emerged < MAX_EMERGED) {
            pattern.isPinned = true;
            emerged++;
        } else if (!pattern.pattern.hasId() && pinnedJobs < MAX_PINNED_JOBS) {
            pattern.isPinned = true;
            pinnedJobs++;
        }
    }

    UsualGrouping.Builder groupingOf(KeyPattern pattern) {
        KnownPattern own = known.get(pattern.text());
        return own == null
                ? UsualGrouping.newBuilder()
                : UsualGrouping.newBuilder()
                        .setSeveralKeys(own.hasSeveralKeys)
                        .setMerged(learned.contains(own))
                        .setPinned(own.isPinned)
                        .setTokenExample(own.tokenExample);
    }

    /** Takes over what another catalog has found out about a pattern. */
    void recall(KeyPattern pattern, String example, UsualGrouping grouping) {
        if (!grouping.getSeveralKeys() && !grouping.getPinned()) {
            return;
        }
        version += contains(pattern) ? 0 : 1;
        KnownPattern own = add(pattern.text(), example);
        own.hasSeveralKeys |= grouping.getSeveralKeys();
        if (grouping.getPinned() && !own.isPinned) {
            pinIfRoom(own);
        }
        if (own.tokenExample.isEmpty()
                && Key.problemOf(grouping.getTokenExample()).isEmpty()) {
            learnToken(own, grouping.getTokenExample());
        }
        if (grouping.getMerged() && !learned.contains(own) && learned.size() < MAX_LEARNED) {
            apply(new Merger(pattern, List.of(own)));
        }
    }

    private @Nullable KnownPattern find(String key, KeyShape shape) {
        KnownPattern same = known.get(shape.text());
        if (same != null) {
            same.hasSeveralKeys = same.hasSeveralKeys || !same.example.equals(key);
            if (same.hasSeveralKeys && shape.hasToken() && same.tokenExample.isEmpty()) {
                learnToken(same, key);
            }
            return same;
        }
        for (KnownPattern pattern : withTokens) {
            if (takesAsToken(pattern, key)) {
                return pattern;
            }
        }
        for (KnownPattern pattern : learned) {
            if (pattern.pattern.matches(key)) {
                return emergedOr(pattern, key, shape);
            }
        }
        return null;
    }

    private void learnToken(KnownPattern pattern, String key) {
        pattern.tokenExample = key;
        if (withTokens.size() < MAX_WITH_TOKENS) {
            withTokens.add(pattern);
            remove(other -> other.isLoose() && takesAsToken(pattern, other.example));
        }
    }

    private static boolean takesAsToken(KnownPattern pattern, String key) {
        return RandomTokens.haveSameLayout(pattern.tokenExample, key) && pattern.pattern.matches(key);
    }

    /** Gives a frequent shape its own pattern, so that {@code app:*:*} does not hide {@code app:payment:*}. */
    private KnownPattern emergedOr(KnownPattern wider, String key, KeyShape shape) {
        if (emerged >= MAX_EMERGED || !shape.text().contains("*") || !Merger.isBroad(wider.pattern)) {
            return wider;
        }
        Set<String> keys = emerging.computeIfAbsent(shape.text(), _ -> new HashSet<>());
        keys.add(key);
        if (keys.size() < MIN_KEYS_TO_EMERGE) {
            return wider;
        }
        KnownPattern own = add(shape.text(), key);
        pinIfRoom(own);
        version++;
        return own;
    }

    private KnownPattern add(String text, String example) {
        if (known.size() >= MAX_KNOWN) {
            // A forgotten shape gets the same pattern when it is seen again.
            Set<KnownPattern> needed = new HashSet<>(learned);
            needed.addAll(withTokens);
            known.values().removeIf(old -> !old.isPinned && !needed.contains(old));
        }
        return known.computeIfAbsent(text, _ -> new KnownPattern(text, example));
    }

    private void mergeAround(KnownPattern newest) {
        if (learned.size() < MAX_LEARNED) {
            List<KnownPattern> all =
                    known.values().stream().filter(other -> !other.isPinned).toList();
            Siblings.of(newest, all)
                    .map(List::of)
                    .or(() -> ScatteredFamily.of(newest, all).map(ScatteredFamily::mergers))
                    .ifPresent(mergers -> mergers.forEach(this::apply));
        }
    }

    private void apply(Merger merger) {
        remove(other -> !other.pattern.equals(merger.pattern()) && merger.absorbs(other));
        KnownPattern merged = add(merger.pattern().text(), merger.members().getFirst().example);
        merged.hasSeveralKeys = true;
        if (!learned.contains(merged)) {
            learned.add(merged);
        }
    }

    private void remove(Predicate<KnownPattern> isReplaced) {
        if (known.values().removeIf(isReplaced)) {
            learned.removeIf(isReplaced);
            withTokens.removeIf(isReplaced);
            version++;
        }
    }
}
