package io.ticketing.app.operations.analysis.incidents;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The rows of a range that have the same cause and subject. Instances are immutable.
 *
 * @param members at least one, the newest first
 * @param trend empty if the rows stand for themselves, and not for all that are like them
 */
public record PastGroup(List<Past> members, Optional<Trend> trend) {
    /** Returns these rows, which must be the newest first, without a trend. */
    public static PastGroup of(List<Past> members) {
        return new PastGroup(members, Optional.empty());
    }

    /**
     * Groups the rows that have ended since an instant, and returns the group with the newest row first.
     *
     * @param rows the newest first; those before {@code fromNanos} count only for the trends
     */
    public static List<PastGroup> since(long fromNanos, List<Past> rows, Trend.Periods periods) {
        long oldestNanos = Math.min(fromNanos, periods.fromNanos());
        Map<Object, List<Past>> alike = rows.stream()
                .filter(row -> row.untilNanos() >= oldestNanos)
                .collect(Collectors.groupingBy(Past::likeness, LinkedHashMap::new, Collectors.toList()));
        List<PastGroup> groups = new ArrayList<>();
        for (List<Past> all : alike.values()) {
            List<Past> members =
                    all.stream().filter(row -> row.untilNanos() >= fromNanos).toList();
            if (!members.isEmpty()) {
                groups.add(new PastGroup(members, Optional.of(periods.trendOf(all))));
            }
        }
        return groups;
    }

    public Past newest() {
        return members.getFirst();
    }

    public int size() {
        return members.size();
    }

    public long lastedNanos() {
        return members.stream().mapToLong(Past::lastedNanos).sum();
    }

    public long failed() {
        return members.stream().mapToLong(Past::failed).sum();
    }

    /** Returns the hosts that are to blame, the most often blamed first. */
    public List<String> culprits() {
        Map<String, Integer> times = new LinkedHashMap<>();
        members.forEach(row -> row.culprits().forEach(host -> times.merge(host, 1, Integer::sum)));
        return times.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the note that was written last, on whichever member. */
    public Optional<IncidentNote> newestNote() {
        return members.stream()
                .flatMap(row -> row.notes().reversed().stream())
                .max(Comparator.comparingLong(IncidentNote::atNanos));
    }
}
