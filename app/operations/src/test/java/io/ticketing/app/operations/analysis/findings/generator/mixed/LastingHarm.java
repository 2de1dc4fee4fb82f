package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Decides from the clients' log when an application suffered lasting harm. Harm is lasting at a second if the three
 * periods of 20 s before it were all bad, and the next one is bad too. The last condition lets a warning end as soon as the harm does.
 * A period that an outage of the service touches is neither good nor bad, because its harm may be the service's.
 */
final class LastingHarm {
    private static final int PERIOD_SECONDS = 20;

    /** These periods are the minute before a second of lasting harm, and the period after it. */
    private static final int MIN_BAD_PERIODS = 4;

    /** One or two requests may fail or be overdue by chance. */
    private static final int MIN_HURT_REQUESTS = 3;

    /** A busy application always has some hurt requests, so they must also be this share of all. */
    private static final int MIN_HURT_PERCENT = 20;

    /** This much overdue time equals two threads that are stuck for the whole period. */
    private static final int MIN_OVERDUE_SECONDS = 2 * PERIOD_SECONDS;

    private LastingHarm() {}

    /** Returns the seconds of lasting harm in a run of this length. */
    static BitSet of(KeyUse use, ClientLog log, double patienceSeconds, Outage outage, int seconds) {
        BitSet lasting = new BitSet();
        switch (use) {
            case MUTEX -> {
                for (List<Request> requests : allAndByKey(log)) {
                    if (requests.stream()
                            .anyMatch(each -> each.hasFailed || each.ended - each.began > patienceSeconds)) {
                        lasting.or(lasting(
                                from -> requestsSuffer(requests, patienceSeconds, from, from + PERIOD_SECONDS),
                                outage,
                                seconds));
                    }
                }
            }
            case JOB, LEADER ->
                lasting.or(lasting(
                        from -> nobodyWorks(log, patienceSeconds, from, from + PERIOD_SECONDS), outage, seconds));
            case MARKER -> {}
        }
        return lasting;
    }

    /** Each key counts by itself too, because one tenant whose requests fail is harmed however small its share is. */
    private static List<List<Request>> allAndByKey(ClientLog log) {
        Map<Key, List<Request>> byKey = new HashMap<>();
        for (Request request : log.requests()) {
            request.keys.forEach(
                    key -> byKey.computeIfAbsent(key, _ -> new ArrayList<>()).add(request));
        }
        return Stream.concat(Stream.of(log.requests()), byKey.values().stream()).toList();
    }

    private static BitSet lasting(IntPredicate isBadFrom, Outage outage, int seconds) {
        int[] badInARow = new int[seconds + 1];
        BitSet lasting = new BitSet();
        for (int to = PERIOD_SECONDS; to <= seconds; to++) {
            int from = to - PERIOD_SECONDS;
            if (outage.touches(from, to)) {
                badInARow[to] = badInARow[from];
            } else {
                badInARow[to] = isBadFrom.test(from) ? badInARow[from] + 1 : 0;
                lasting.set(from, badInARow[to] >= MIN_BAD_PERIODS && !outage.touches(from - PERIOD_SECONDS, from));
            }
        }
        return lasting;
    }

    /** Time counts as well as shares, because threads that are stuck send no more requests. */
    private static boolean requestsSuffer(List<Request> requests, double patienceSeconds, int from, int to) {
        int all = 0;
        int hurt = 0;
        double overdueSeconds = 0;
        for (Request request : requests) {
            if (request.began < to && request.ended >= from) {
                double overdue = Math.min(to, request.ended) - Math.max(from, request.began + patienceSeconds);
                all++;
                hurt += overdue > 0 || (request.hasFailed && request.ended < to) ? 1 : 0;
                overdueSeconds += Math.max(0, overdue);
            }
        }
        boolean areManyHurt = hurt >= MIN_HURT_REQUESTS && 100 * hurt >= MIN_HURT_PERCENT * all;
        return areManyHurt || overdueSeconds >= MIN_OVERDUE_SECONDS;
    }

    private static boolean nobodyWorks(ClientLog log, double patienceSeconds, int from, int to) {
        return log.holdsByToken().values().stream()
                .anyMatch(hold -> hold.abandoned + patienceSeconds <= from && hold.ended >= to);
    }
}
