package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.incidents.IncidentRecord.State;
import io.ticketing.observer.proto.NamedHost;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Makes one record of those that several monitors and the reader have of the same incident. This class is not thread-safe. */
final class IncidentMerger {
    /** Two programs date the same trouble a little differently. */
    static final long SLACK_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final Map<String, List<IncidentRecord>> bySubject = new HashMap<>();

    /** Adds a monitor's record. Add them in the order of their beginnings. A page that any monitor keeps open is open. */
    void addTold(IncidentRecord told) {
        if (!join(told, (known, next) -> merged(known, isLaterWord(next, known) ? next : known, next))) {
            add(told);
        }
    }

    private static boolean isLaterWord(IncidentRecord next, IncidentRecord known) {
        return next.state().isOpen() == known.state().isOpen()
                ? next.knownNanos() > known.knownNanos()
                : next.state().isOpen();
    }

    /**
     * Adds a record of the reader's own analysis, after all those of the monitors. It counts only for what no monitor has seen.
     *
     * @param isWatched whether a monitor watches now, and so decides what is open
     */
    void addOwn(IncidentRecord own, WatchedTime watched, boolean isWatched) {
        boolean beganUnwatched = !watched.includes(own.sinceNanos() + SLACK_NANOS);
        IncidentRecord seen = isWatched && own.state().isOpen() ? own.with(State.ENDED, own.sinceNanos()) : own;
        boolean isJoined = join(own, (told, _) -> {
            if (told.state() == State.UNKNOWN && !(isWatched && own.state() == State.OPEN)) {
                return merged(told, seen, own);
            }
            return beganUnwatched && own.sinceNanos() < told.sinceNanos() - SLACK_NANOS
                    ? told.with(told.state(), own.sinceNanos())
                    : told;
        });
        boolean isNews = own.state().isOpen() && !isWatched;
        boolean wasMissed = (beganUnwatched || !watched.includes(own.lastNanos())) && own.state() != State.OPEN;
        if (!isJoined && (isNews || wasMissed)) {
            add(seen);
        }
    }

    /** Returns the open incidents, then the quiet ones, and then the others, each with the newest first. */
    List<IncidentRecord> all() {
        return bySubject.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(
                                (IncidentRecord record) -> record.state().isOpen() ? record.state() : State.ENDED)
                        .thenComparing(Comparator.comparingLong(IncidentRecord::sinceNanos)
                                .reversed())
                        .thenComparing(IncidentRecord::id))
                .toList();
    }

    private void add(IncidentRecord record) {
        bySubject.computeIfAbsent(record.subject(), _ -> new ArrayList<>()).add(record);
    }

    /** The reader's analysis may know one incident where the monitors know several. It then continues the last. */
    private boolean join(IncidentRecord next, BinaryOperator<IncidentRecord> joining) {
        List<IncidentRecord> alike = bySubject.getOrDefault(next.subject(), List.of());
        for (int index = alike.size() - 1; index >= 0; index--) {
            if (areOne(alike.get(index), next)) {
                IncidentRecord known = alike.get(index);
                IncidentRecord joined = joining.apply(known, next);
                boolean followsAnother = index > 0 && areOne(alike.get(index - 1), next);
                alike.set(index, followsAnother ? joined.with(joined.state(), known.sinceNanos()) : joined);
                return true;
            }
        }
        return false;
    }

    private static boolean areOne(IncidentRecord one, IncidentRecord other) {
        return reaches(one, other.sinceNanos())
                && reaches(other, one.sinceNanos())
                && (one.team().equals(other.team())
                        || one.team().isEmpty()
                        || other.team().isEmpty());
    }

    private static boolean reaches(IncidentRecord record, long nanos) {
        return record.state().isOpen() || nanos <= record.lastNanos() + SLACK_NANOS;
    }

    /** Keeps the first record's id and names, and takes the present from the one that has the last word. */
    private static IncidentRecord merged(IncidentRecord first, IncidentRecord last, IncidentRecord second) {
        return new IncidentRecord(
                first.id(),
                first.subject(),
                last.key().or(first::key),
                last.state(),
                second.sinceNanos() < first.sinceNanos() - SLACK_NANOS ? second.sinceNanos() : first.sinceNanos(),
                Math.max(first.lastNanos(), second.lastNanos()),
                last.knownNanos(),
                first.isCritical() || second.isCritical(),
                first.team().isEmpty() ? second.team() : first.team(),
                hosts(first.sufferers(), second.sufferers()),
                hosts(first.culprits(), second.culprits()),
                last.harm().or(first::harm),
                Math.max(first.failed(), second.failed()),
                last.cause().or(first::cause).or(second::cause));
    }

    private static List<NamedHost> hosts(List<NamedHost> first, List<NamedHost> second) {
        Map<String, NamedHost> byHost = new LinkedHashMap<>();
        Stream.concat(first.stream(), second.stream())
                .forEachOrdered(named -> byHost.merge(
                        named.getHost(),
                        named,
                        (known, next) -> known.getService().isEmpty() ? next : known));
        return List.copyOf(byHost.values());
    }
}
