package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.account.Charges;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.UnexplainedIncident;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** The memory of one {@link Incident}. Times are from the local monotonic clock. This class is not thread-safe. */
final class OpenIncident {
    private static final long MINUTE = TimeWindow.MINUTE.nanos();

    /** The rule looks back five minutes itself, so harm may pause for this much longer. */
    private static final long QUIET_NANOS = 3 * MINUTE;

    /** Delays that have passed by themselves within this time may do so again, and get as long before they page. */
    private static final long PATIENCE_NANOS = 10 * MINUTE;

    private static final Set<FindingKind> NEVER_PASSING =
            Set.of(FindingKind.DEADLOCK, FindingKind.DEAD_HOLDER, FindingKind.ORPHANED_GRANT);

    private static final int MAX_HOSTS = 100;

    /** The patterns that belong to the incident. */
    final Set<PatternAccount> members = new LinkedHashSet<>();

    /** When each host last suffered, starting with the worst of the latest. */
    private final SequencedMap<String, Long> hosts = new LinkedHashMap<>();

    private final Optional<KeyPattern> keys;
    private final long sinceNanos;
    private Optional<PatternAccount> worst = Optional.empty();
    private Optional<Key> key = Optional.empty();
    private Optional<Suffering> harm = Optional.empty();
    private Optional<Finding> alarm = Optional.empty();
    private long faultOfServiceNanos;
    private Optional<Finding> cause = Optional.empty();
    private long lastNanos;
    private long longestPauseNanos;
    private long confirmedNanos;
    private long explainedNanos = Long.MIN_VALUE;
    private boolean isPaged;
    private boolean wasOnlyDelay = true;

    /**
     * Opens an incident.
     *
     * @param isPaged false for one that stays silent as long as it may be one of its pattern's passing delays
     */
    OpenIncident(Optional<KeyPattern> keys, long sinceNanos, boolean isPaged) {
        this.keys = keys;
        this.sinceNanos = sinceNanos;
        this.lastNanos = sinceNanos;
        this.isPaged = isPaged;
    }

    /** Takes the harm of one of its patterns. Of several at one instant, the first that is present counts. */
    void suffer(PatternAccount pattern, Suffering found, Charges charges, List<String> sufferers, long nowNanos) {
        wasOnlyDelay &= found.measure().isOnlyDelay();
        isPaged |= !wasOnlyDelay || found.lastNanos() - sinceNanos > PATIENCE_NANOS;
        boolean isTaken = confirmedNanos == nowNanos
                && harm.filter(other -> other.isPresentAt(nowNanos) || other.lastNanos() >= found.lastNanos())
                        .isPresent();
        if (!isTaken) {
            harm = Optional.of(found);
            worst = Optional.of(pattern);
            key = found.key()
                    .or(() -> charges.keys().stream()
                            .filter(pattern.pattern()::matches)
                            .findFirst())
                    .or(() -> Optional.of(pattern.example()));
        }
        sufferers.reversed().forEach(host -> hosts.putFirst(host, found.lastNanos()));
        // A team that has recovered hands the incident on, but not because it was spared for a moment.
        if (!sufferers.isEmpty()) {
            hosts.values().removeIf(nanos -> nanos < found.lastNanos() - 2 * MINUTE);
        }
        while (hosts.size() > MAX_HOSTS) {
            hosts.pollLastEntry();
        }
        confirm(found.lastNanos(), nowNanos);
    }

    /** Returns whether the service's incident still accounts for the harm of one of its patterns. */
    boolean covers(Suffering found, boolean isFaultOfService) {
        faultOfServiceNanos = isFaultOfService ? found.lastNanos() : faultOfServiceNanos;
        return found.lastNanos() - faultOfServiceNanos <= MINUTE;
    }

    /** Takes a finding that is an incident by itself. */
    void alarm(Finding finding, long nowNanos) {
        alarm = alarm.or(() -> Optional.of(finding));
        wasOnlyDelay = false;
        isPaged = true;
        key = key.or(() -> finding.keys().stream().findFirst());
        confirm(nowNanos, nowNanos);
    }

    /** Forgets the finding of the last slice. */
    void clearAlarm() {
        alarm = Optional.empty();
    }

    private void confirm(long seenNanos, long nowNanos) {
        if (seenNanos > lastNanos) {
            longestPauseNanos = lastNanos == sinceNanos ? 0 : Math.max(longestPauseNanos, seenNanos - lastNanos);
            lastNanos = seenNanos;
        }
        confirmedNanos = nowNanos;
    }

    void explainBy(Optional<Finding> finding, long nowNanos) {
        cause = finding;
        if (finding.filter(found -> NEVER_PASSING.contains(found.kind())).isPresent()) {
            wasOnlyDelay = false;
            isPaged = true;
        }
        if (finding.filter(found -> found.kind() != FindingKind.DEGRADED).isPresent()) {
            explainedNanos = HurtRequests.sliceOf(nowNanos);
        }
    }

    /** Returns the harm if it goes on, and no finding names a cause. The slice in which a cause has ended is still explained. */
    Optional<UnexplainedIncident> unexplained(long nowNanos) {
        return harm.filter(found -> isPaged && nowNanos - found.lastNanos() < 2 * HurtRequests.SLICE_NANOS)
                .filter(found -> HurtRequests.sliceOf(found.lastNanos()) > explainedNanos + HurtRequests.SLICE_NANOS)
                .map(found -> new UnexplainedIncident(
                        worst.orElseThrow(), found.key(), found.sinceNanos(), found.sentence(), found.holder()));
    }

    boolean isOver(Coverage coverage, long nowNanos) {
        return coverage.observedNanos(confirmedNanos, nowNanos) >= QUIET_NANOS
                && coverage.observedNanos(lastNanos, nowNanos) >= HurtRequests.WINDOW_NANOS;
    }

    /** Returns whether nobody has failed, and the holders themselves have soon ended the delay, as a nightly job does. */
    boolean wasPassingDelayOf(PatternAccount pattern) {
        return wasOnlyDelay
                && lastNanos - sinceNanos <= PATIENCE_NANOS
                && pattern.chargesSince(sinceNanos).shareOf(hold -> !hold.isReleased()) < 1 - Charges.MOST;
    }

    boolean isOfService() {
        return keys.isEmpty();
    }

    boolean isPaged() {
        return isPaged;
    }

    long sinceNanos() {
        return sinceNanos;
    }

    Optional<Suffering> harm() {
        return harm;
    }

    /** Returns for how long harm counts as present. If it has come back after a pause, it may well do so again. */
    long longestPresenceNanos() {
        return Math.clamp(2 * longestPauseNanos, Suffering.PRESENT_NANOS, HurtRequests.WINDOW_NANOS);
    }

    Incident at(Coverage coverage, long nowNanos) {
        boolean isPresent = coverage.observedNanos(lastNanos, nowNanos) < longestPresenceNanos();
        return new Incident(
                keys,
                key,
                harm,
                List.copyOf(hosts.keySet()),
                cause.filter(_ -> isPresent),
                alarm,
                isPresent,
                sinceNanos,
                lastNanos);
    }
}
