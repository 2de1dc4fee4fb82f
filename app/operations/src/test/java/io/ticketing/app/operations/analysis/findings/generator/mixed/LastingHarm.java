package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.BitSet;

/**
 * Decides from the clients' log when an application suffered lasting harm. Harm is lasting at a second if the three
 * periods of 20 s before it were all bad, and the next one is bad too. The last condition lets a warning end as soon as the harm does.
 */
final class LastingHarm {
    private static final int PERIOD_SECONDS = 20;

    private LastingHarm() {}

    /** Returns the seconds of lasting harm in a run of this length. */
    static BitSet of(KeyUse use, ClientLog log, double patienceSeconds, int seconds) {
        int[] badInARow = new int[seconds + 1];
        BitSet lasting = new BitSet();
        for (int to = PERIOD_SECONDS; to <= seconds; to++) {
            int from = to - PERIOD_SECONDS;
            boolean isBad =
                    switch (use) {
                        case MUTEX -> requestsSuffer(log, patienceSeconds, from, to);
                        case JOB, LEADER -> nobodyWorks(log, patienceSeconds, from, to);
                        case MARKER -> false;
                    };
            badInARow[to] = isBad ? badInARow[from] + 1 : 0;
            lasting.set(from, badInARow[to] >= 4);
        }
        return lasting;
    }

    /** Time counts as well as shares, because threads that are stuck send no more requests. */
    private static boolean requestsSuffer(ClientLog log, double patienceSeconds, int from, int to) {
        int all = 0;
        int hurt = 0;
        double overdueSeconds = 0;
        for (Request request : log.requests()) {
            if (request.began < to && request.ended >= from) {
                double overdue = Math.min(to, request.ended) - Math.max(from, request.began + patienceSeconds);
                all++;
                hurt += overdue > 0 || (request.hasFailed && request.ended < to) ? 1 : 0;
                overdueSeconds += Math.max(0, overdue);
            }
        }
        return (hurt >= 3 && 5 * hurt >= all) || overdueSeconds >= 2 * PERIOD_SECONDS;
    }

    private static boolean nobodyWorks(ClientLog log, double patienceSeconds, int from, int to) {
        return log.holdsByToken().values().stream()
                .anyMatch(hold -> hold.abandoned + patienceSeconds <= from && hold.ended >= to);
    }
}
