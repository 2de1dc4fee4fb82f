package io.ticketing.app.console.views.cluster;

import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientActivity.Wait;
import io.ticketing.app.drills.faults.clients.ClientExperience.Condition;
import io.ticketing.app.drills.results.ExplainedGrantGaps;
import io.ticketing.app.drills.results.GrantGap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the periods in which no grant reached any client of the user's application, although one was due. That is so
 * if a fault broke the rhythm of the grants, or if clients went on asking after the last hold had ended. An
 * application that is merely idle or at work does not stand still.
 */
final class ApplicationStandstills {
    private static final long MIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How many intervals between grants are needed to know their rhythm, and how many are used. */
    private static final int MIN_INTERVALS = 3;

    private static final int MAX_INTERVALS = 20;
    private static final int MAX_KEPT = 600;

    /** They are remembered, because the relay soon drops the holds of a fast application. */
    private final List<GrantGap> ended = new ArrayList<>();

    private Optional<GrantGap> ongoing = Optional.empty();
    private long examinedNanos = Long.MIN_VALUE;

    /** The relay may have dropped the grants before this instant, so an older wait proves no standstill. */
    private long completeNanos = Long.MIN_VALUE;

    /** The newest holds, which give the rhythm. A snapshot can have too many to sort them on the JavaFX thread. */
    private List<Hold> newest = List.of();

    /** The waits that can be part of a standstill that has not been found yet. */
    private List<Wait> newWaits = List.of();

    private boolean isAnyRunning;

    /** Finds the standstills that the new grants in this snapshot have ended. */
    void accept(ClientActivity activity, ExplainedGrantGaps causes) {
        completeNanos = activity.completeNanos();
        List<Hold> holds = recentHolds(activity);
        newWaits = waits(activity)
                .filter(wait -> wait.endNanos().orElse(Long.MAX_VALUE) > examinedNanos)
                .toList();
        for (int next = 0; next < holds.size(); next++) {
            long atNanos = holds.get(next).receivedNanos();
            if (atNanos > examinedNanos) {
                after(holds.subList(0, next), atNanos, causes).ifPresent(ended::add);
                examinedNanos = atNanos;
            }
        }
        ended.subList(0, Math.max(0, ended.size() - MAX_KEPT)).clear();
        newest = List.copyOf(holds.subList(Math.max(0, holds.size() - MAX_INTERVALS - 1), holds.size()));
        isAnyRunning = activity.clients().stream().anyMatch(ApplicationStandstills::isRunning);
    }

    void advance(ExplainedGrantGaps causes, long nowNanos) {
        ongoing = isAnyRunning
                ? after(newest, nowNanos, causes).filter(each -> each.toNanos() == nowNanos)
                : Optional.empty();
    }

    /** A client that has lost its only node has no connection, but its process runs. */
    private static boolean isRunning(Client client) {
        Condition condition = client.experience().condition();
        return client.connected()
                || (client.pid().isPresent() && condition != Condition.ENDED && condition != Condition.SUCCEEDED);
    }

    /** Leaves out the time of which the relay has kept only single holds, because the gaps between those are not real. */
    private List<Hold> recentHolds(ClientActivity activity) {
        long sinceNanos = newest.isEmpty()
                ? activity.completeNanos()
                : Math.max(activity.completeNanos(), newest.getFirst().receivedNanos());
        return activity.clients().stream()
                .flatMap(client -> client.holds().stream())
                .filter(hold -> hold.receivedNanos() >= sinceNanos)
                .sorted(Comparator.comparingLong(Hold::receivedNanos))
                .toList();
    }

    private static Stream<Wait> waits(ClientActivity activity) {
        return activity.clients().stream().flatMap(client -> client.waits().stream());
    }

    private Optional<GrantGap> after(List<Hold> holds, long toNanos, ExplainedGrantGaps causes) {
        if (holds.isEmpty()) {
            return unserved(completeNanos, toNanos);
        }
        Hold last = holds.getLast();
        if (toNanos - last.receivedNanos() <= MIN_NANOS) {
            return Optional.empty();
        }
        long dueNanos = last.receivedNanos() + Math.max(MIN_NANOS, patienceNanos(holds));
        if (holds.size() > MIN_INTERVALS
                && toNanos > dueNanos
                && causes.explain(new GrantGap(last.receivedNanos(), dueNanos))) {
            return Optional.of(new GrantGap(last.receivedNanos(), toNanos));
        }
        return unserved(Math.max(last.receivedNanos(), workEndNanos(last)), toNanos);
    }

    /** Returns the part of a period in which clients asked for a lock. A short pause before a retry does not end it. */
    private Optional<GrantGap> unserved(long fromNanos, long toNanos) {
        LongSummaryStatistics asked = newWaits.stream()
                .filter(wait -> wait.startNanos() < toNanos && wait.endNanos().orElse(toNanos) > fromNanos)
                .flatMapToLong(wait -> LongStream.of(
                        Math.max(fromNanos, wait.startNanos()),
                        Math.min(toNanos, wait.endNanos().orElse(toNanos))))
                .summaryStatistics();
        if (fromNanos >= toNanos || asked.getCount() == 0 || asked.getMax() - asked.getMin() <= MIN_NANOS) {
            return Optional.empty();
        }
        return Optional.of(
                new GrantGap(asked.getMin(), toNanos - asked.getMax() < MIN_NANOS ? toNanos : asked.getMax()));
    }

    static long workEndNanos(Hold hold) {
        return Math.min(
                hold.leaseEndNanos(),
                hold.releasedNanos().orElse(hold.goneNanos().orElse(Long.MAX_VALUE)));
    }

    /** Returns after what time the grant that follows these is overdue: twice the upper quartile of their intervals. */
    static long patienceNanos(List<Hold> holds) {
        long[] intervals = IntStream.range(Math.max(1, holds.size() - MAX_INTERVALS), holds.size())
                .mapToLong(
                        at -> holds.get(at).receivedNanos() - holds.get(at - 1).receivedNanos())
                .sorted()
                .toArray();
        return intervals.length == 0 ? 0 : 2 * intervals[intervals.length * 3 / 4];
    }

    List<Hold> newestHolds() {
        return newest;
    }

    Optional<GrantGap> ongoing() {
        return ongoing;
    }

    /** Returns the standstills, oldest first, including the one that still lasts. */
    List<GrantGap> all() {
        return Stream.concat(ended.stream(), ongoing.stream()).toList();
    }
}
