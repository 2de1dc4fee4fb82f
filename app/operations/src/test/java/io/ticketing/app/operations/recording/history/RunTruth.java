package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.generator.Checkup;
import io.ticketing.app.operations.analysis.findings.generator.Run;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What really happened in a generated run: each hold and wait from all its events, and the story that was played. */
final class RunTruth {
    private final Run run;
    private final Set<String> kindsOfPunctualConsole;
    private final boolean hasOutage;
    private final Map<Long, Period> holds = new HashMap<>();
    private final Map<Waiter, List<Period>> waits = new HashMap<>();
    private final List<Key> waitedFor = new ArrayList<>();

    private record Waiter(Key key, long owner) {}

    /** A restart or a failover ends a hold or a wait without an event, so its end stays open. */
    private record Period(long fromNanos, long toNanos) {
        boolean covers(long from, long to, long toleranceNanos) {
            return fromNanos - toleranceNanos <= from && to - toleranceNanos <= toNanos;
        }

        double shareOf(long from, long to) {
            return Math.max(0, Math.min(to, toNanos) - Math.max(from, fromNanos)) / (double) (to - from);
        }
    }

    RunTruth(Run run) {
        this.run = run;
        kindsOfPunctualConsole = Checkup.of(run).kinds();
        long terms = run.signals().stream()
                .flatMap(entry -> entry.signal() instanceof Signal.Figures news
                        ? Stream.of(news.figures().getTerm())
                        : Stream.of())
                .distinct()
                .count();
        hasOutage = terms > 1 || run.signals().stream().anyMatch(entry -> entry.signal() instanceof Signal.Lost);
        run.signals().stream()
                .flatMap(entry -> entry.signal() instanceof Signal.Events batch ? batch.events().stream() : Stream.of())
                .filter(event -> !event.keys().isEmpty())
                .forEach(this::note);
    }

    private void note(ReportedEvent event) {
        Waiter waiter = new Waiter(event.keys().getFirst(), event.owner());
        if (event.kind() == ObservedEvent.Kind.QUEUED) {
            waits.computeIfAbsent(waiter, _ -> new ArrayList<>()).add(new Period(event.atNanos(), Long.MAX_VALUE));
            waitedFor.add(waiter.key());
        } else if (event.row() == MatrixRow.A4 || event.kind() == ObservedEvent.Kind.WAITER_DROPPED) {
            long fromNanos = event.atNanos() - 1_000_000 * event.waitedMillis();
            waits.getOrDefault(waiter, new ArrayList<>())
                    .replaceAll(wait -> Math.abs(wait.fromNanos() - fromNanos) < 50_000_000
                            ? new Period(wait.fromNanos(), event.atNanos())
                            : wait);
        }
        switch (event.kind()) {
            case GRANTED -> holds.put(event.fencingToken(), new Period(event.atNanos(), Long.MAX_VALUE));
            case RELEASED, EXPIRED, GRANT_RETURNED ->
                holds.computeIfPresent(
                        event.fencingToken(), (_, hold) -> new Period(hold.fromNanos(), event.atNanos()));
            default -> {}
        }
    }

    /** Returns the key of each wait. */
    List<Key> keysWithWaits() {
        return waitedFor;
    }

    /** A grant that no event tells of was made just before its server died. */
    boolean wasHeld(long fencingToken, long fromNanos, long toNanos, long toleranceNanos) {
        Period hold = holds.get(fencingToken);
        return hold == null || hold.covers(fromNanos, toNanos, toleranceNanos);
    }

    boolean waited(Key key, long owner, long fromNanos, long toNanos, long toleranceNanos) {
        return waits.getOrDefault(new Waiter(key, owner), List.of()).stream()
                .anyMatch(wait -> wait.covers(fromNanos, toNanos, toleranceNanos));
    }

    /** Returns the longest wait up to this instant, or {@link Long#MAX_VALUE} if one was continued after an outage. */
    long longestWaitNanos(long nowNanos) {
        return allWaits()
                .mapToLong(wait -> hasOutage && wait.toNanos() == Long.MAX_VALUE && wait.fromNanos() < nowNanos
                        ? Long.MAX_VALUE
                        : Math.min(nowNanos, wait.toNanos()) - wait.fromNanos())
                .reduce(0, Math::max);
    }

    /** Returns the mean number of queued requests in a period, without those that an outage may have ended before. */
    double fewestWaiting(long fromNanos, long toNanos) {
        return allWaits()
                .filter(wait -> !hasOutage || wait.toNanos() != Long.MAX_VALUE)
                .mapToDouble(wait -> wait.shareOf(fromNanos, toNanos))
                .sum();
    }

    /** The same, with them. */
    double mostWaiting(long fromNanos, long toNanos) {
        return allWaits().mapToDouble(wait -> wait.shareOf(fromNanos, toNanos)).sum();
    }

    private Stream<Period> allWaits() {
        return waits.values().stream().flatMap(List::stream);
    }

    /** A console whose link is silent rightly says that it cannot reach the server. */
    boolean allows(Finding warning, long nowNanos) {
        String kind = warning.kind().id();
        boolean isOfStory = run.story().kinds().contains(kind)
                || run.story().allowedEarlierKinds().contains(kind);
        return warning.kind() == FindingKind.UNREACHABLE
                || (isOfStory ? nowNanos >= run.calmUntilNanos() : kindsOfPunctualConsole.contains(kind));
    }
}
