package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.findings.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks findings from one update to the next, and keeps their order stable while the user reads. Without this, two
 * findings that are ranked by the time that clients lost could swap positions every second. The caller supplies the
 * time.
 */
final class FindingOrder {
    static final long SETTLED_NANOS = TimeUnit.SECONDS.toNanos(30);

    private List<Entry> entries = List.of();
    private long lastId;
    private long sortedNanos;
    private boolean isSortDue;

    /**
     * A finding with a stable id.
     *
     * @param id stays the same for as long as the finding is listed
     */
    record Entry(long id, Finding finding) {}

    /**
     * Returns the findings in display order.
     *
     * @param findings the findings in order of importance
     * @param isTouched whether the user is pointing at the list, in which case new findings go to the end for now
     */
    List<Entry> arrange(List<Finding> findings, boolean isTouched, long nowNanos) {
        List<Entry> proper = identify(findings);
        Map<Long, Integer> places = new HashMap<>();
        entries.forEach(entry -> places.put(entry.id(), places.size()));
        isSortDue |= nowNanos - sortedNanos >= SETTLED_NANOS
                || proper.stream().anyMatch(entry -> isNewOrRegraded(entry, places));
        if (isSortDue && !isTouched) {
            isSortDue = false;
            sortedNanos = nowNanos;
            entries = proper;
        } else {
            entries = proper.stream()
                    .sorted(Comparator.comparingInt(entry -> places.getOrDefault(entry.id(), Integer.MAX_VALUE)))
                    .toList();
        }
        return entries;
    }

    /** Sorts the findings again as soon as the user is not pointing at them. */
    void sortSoon() {
        isSortDue = true;
    }

    private boolean isNewOrRegraded(Entry entry, Map<Long, Integer> places) {
        Integer place = places.get(entry.id());
        return place == null
                || entries.get(place).finding().severity() != entry.finding().severity();
    }

    /**
     * Matches the findings with the previous entries. It tries several criteria, because a finding's number changes
     * once the server's stored history has been loaded, and its subject changes when another key becomes the worst
     * affected.
     */
    private List<Entry> identify(List<Finding> findings) {
        List<Entry> unclaimed = new ArrayList<>(entries);
        Map<Integer, Long> ids = new HashMap<>();
        List<BiPredicate<Finding, Finding>> likenesses = List.of(
                (was, is) -> was.number() == is.number() && was.subject().equals(is.subject()),
                (was, is) -> was.subject().equals(is.subject()),
                (was, is) -> was.number() == is.number());
        for (BiPredicate<Finding, Finding> likeness : likenesses) {
            for (int place = 0; place < findings.size(); place++) {
                ids.computeIfAbsent(place, at -> claim(unclaimed, findings.get(at), likeness));
            }
        }
        return IntStream.range(0, findings.size())
                .mapToObj(place -> new Entry(ids.computeIfAbsent(place, _ -> ++lastId), findings.get(place)))
                .toList();
    }

    private static @Nullable Long claim(
            List<Entry> unclaimed, Finding finding, BiPredicate<Finding, Finding> likeness) {
        for (int i = 0; i < unclaimed.size(); i++) {
            Finding was = unclaimed.get(i).finding();
            if (was.kind() == finding.kind() && likeness.test(was, finding)) {
                return unclaimed.remove(i).id();
            }
        }
        return null;
    }
}
