package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.engine.DiagnosisEngine;
import io.ticketing.app.operations.analysis.findings.engine.Episode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The findings that have explained one incident. Times are from the local monotonic clock. This class is not thread-safe. */
final class Causes {
    /** An entry of the journal has a limited size. */
    private static final int MAX_CAUSES = 12;

    private static final int MAX_KEYS = 50;

    private final List<Episode> own = new ArrayList<>();
    private List<Finding> told = List.of();
    private long toldNanos;

    /** How long after the monitor's last word this analysis began to observe. */
    private long blindNanos;

    /** Goes on from the causes that a monitor has written. */
    void resume(IncidentRecord record, long observedSinceNanos) {
        told = record.causes();
        toldNanos = record.lastNanos();
        blindNanos = Math.max(0, observedSinceNanos - toldNanos);
    }

    /** A finding that was only the first sign of another is no cause. */
    void dropReplaced() {
        own.removeIf(Episode::isReplaced);
    }

    void add(Episode next) {
        if (!own.contains(next)) {
            own.add(next);
        }
        if (own.size() > MAX_CAUSES) {
            own.stream()
                    .skip(1)
                    .filter(episode -> !episode.finding().isActive())
                    .min(Comparator.comparingLong((Episode episode) ->
                                    episode.finding().cost().failed())
                            .thenComparingLong(
                                    episode -> episode.finding().cost().lostNanos()))
                    .ifPresentOrElse(own::remove, own::removeLast);
        }
    }

    boolean isEmpty() {
        return own.isEmpty() && told.isEmpty();
    }

    /** Returns when a cause that is read from sums, and has begun since this instant, last did harm. */
    long hurtNanos(long sinceNanos) {
        return own.stream()
                .filter(episode -> episode.finding().sinceNanos() > sinceNanos)
                .mapToLong(Episode::hurtNanos)
                .reduce(Long.MIN_VALUE, Math::max);
    }

    /** Returns the causes that this analysis has seen itself. */
    Stream<Finding> seen() {
        return own.stream().map(Episode::occurrence);
    }

    /**
     * Has the causes go on from the monitor's, because the history may not reach back to their beginning. Without it,
     * two of the monitor's causes may look like one, which then has the beginning of neither.
     */
    void continueTold(DiagnosisEngine engine, long nowNanos) {
        List<Finding> open = told.stream()
                .filter(cause -> cause.isActive() && nowNanos >= toldNanos)
                .toList();
        for (Finding cause : open) {
            seen().filter(next -> areOne(cause, next))
                    .findFirst()
                    .filter(next ->
                            next.isActive() && next.sinceNanos() > cause.sinceNanos() + IncidentRecord.SLACK_NANOS)
                    .filter(next ->
                            open.stream().filter(any -> areOne(any, next)).count() == 1)
                    .ifPresent(next -> engine.continueFrom(cause, toldNanos, next.number()));
        }
    }

    /**
     * Returns all causes, the oldest first.
     *
     * @param mayToldGoOn whether a monitor's cause still counts as active, although this analysis has not found it
     */
    List<Finding> all(boolean mayToldGoOn) {
        List<Finding> all = new ArrayList<>();
        told.stream()
                .filter(cause -> !cause.isActive() || seen().noneMatch(next -> areOne(cause, next)))
                .map(cause -> !cause.isActive() || (mayToldGoOn && own.isEmpty())
                        ? cause
                        : cause.endedAt(cause.lastNanos(toldNanos), FindingMessage.ENDED))
                .forEachOrdered(all::add);
        seen().filter(next -> told.stream().noneMatch(cause -> !cause.isActive() && areOne(cause, next)))
                .forEachOrdered(all::add);
        all.sort(Comparator.comparingLong(Finding::sinceNanos));
        while (all.size() > MAX_CAUSES) {
            all.remove(1);
        }
        return all.stream().map(cause -> cause.withoutLocks(MAX_KEYS)).toList();
    }

    private boolean areOne(Finding ofMonitor, Finding seen) {
        long gapNanos = ofMonitor.culprits().equals(seen.culprits()) ? blindNanos : 0;
        long slackNanos = ofMonitor.isActive() ? IncidentRecord.SLACK_NANOS + gapNanos : 0;
        return ofMonitor.isSameTroubleAs(seen)
                && seen.sinceNanos() <= ofMonitor.lastNanos(toldNanos) + slackNanos
                && ofMonitor.sinceNanos() <= seen.lastNanos(Long.MAX_VALUE)
                && (ofMonitor.isActive() || !seen.goesOn());
    }
}
