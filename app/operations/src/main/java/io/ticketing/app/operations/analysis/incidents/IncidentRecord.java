package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.proto.NamedHost;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The one record of an incident, from its beginning to its end. The journal keeps it, and every view, command and
 * alert only formats it. Times are from the local monotonic clock, and texts are unescaped user text. Instances are
 * immutable.
 *
 * @param id identifies the record in later lists
 * @param subject the pattern, or an empty string for the service itself
 * @param lastNanos when the trouble was last seen. The cost and the causes count up to it
 * @param knownNanos when the incident ended, or else when it was last known to be open
 * @param closesNanos the latest end of a quiet incident, unless its trouble comes back
 * @param isCritical whether the incident has had a critical finding
 * @param team the team that was paged last; empty if there is none, or if no monitor has told of the incident
 * @param sufferers the hosts that have suffered, the worst first. Only a monitor gives hosts their names
 * @param culprits the hosts that the causes blame, or that bear most of the harm without a known cause
 * @param harm says what kind of harm it is; empty if a finding alone is the reason for the incident
 * @param cost what all requests for the incident's patterns have experienced
 * @param unobservedNanos how much of the incident's time the cost leaves out
 * @param causes the findings that explain the incident, the oldest first. They offer no release, for which a view takes
 *     the active finding of the diagnosis
 */
public record IncidentRecord(
        String id,
        String subject,
        Optional<Key> key,
        State state,
        long sinceNanos,
        long lastNanos,
        long knownNanos,
        OptionalLong closesNanos,
        boolean isCritical,
        String team,
        List<NamedHost> sufferers,
        List<NamedHost> culprits,
        Optional<FindingMessage> harm,
        Cost cost,
        long unobservedNanos,
        List<Finding> causes) {
    /** Two programs date the same trouble a little differently. */
    static final long SLACK_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** Orders incidents that go on before quiet ones, critical ones first, and then by their cost. */
    static final Comparator<IncidentRecord> WORST_FIRST = Comparator.comparing(IncidentRecord::state)
            .thenComparing(record -> !record.isCritical())
            .thenComparingLong(record -> -record.cost().failed())
            .thenComparingLong(record -> -record.cost().waitedNanos());

    /** The states in the order in which lists show them. */
    public enum State {
        OPEN,

        /** The page is still open, but the trouble has stopped. */
        QUIET,

        /** The incident was open when its monitor stopped watching. */
        UNKNOWN,

        ENDED;

        public boolean isOpen() {
            return this == OPEN || this == QUIET;
        }
    }

    public boolean goesOn() {
        return state == State.OPEN;
    }

    /** Returns the cause to act on while the trouble goes on, and afterwards the one that has cost most. */
    public Optional<Finding> cause() {
        return leading(causes, goesOn());
    }

    static Optional<Finding> leading(List<Finding> causes, boolean goesOn) {
        // A month's list asks thousands of records, and nearly all have one cause.
        if (causes.size() == 1) {
            return Optional.of(causes.getFirst());
        }
        return causes.stream()
                .min(Comparator.comparing((Finding cause) -> !(goesOn && cause.goesOn()))
                        .thenComparing(cause -> !(goesOn && cause.isActive()))
                        .thenComparingInt(Explanation::weaknessOf)
                        .thenComparing(cause -> cause.severity() == Severity.NOTICE)
                        .thenComparing(cause -> goesOn && cause.kind().isEstimated())
                        .thenComparingLong(cause -> -cause.cost().failed())
                        .thenComparingLong(cause -> -cause.cost().lostNanos()));
    }

    /** Returns the hosts to turn to while the trouble goes on, and afterwards those of all causes, the costliest first. */
    public List<String> blamed() {
        List<String> hosts = Stream.concat(cause().stream(), causes.stream().filter(_ -> !goesOn()))
                .filter(cause -> cause.isActive() || !goesOn())
                .flatMap(cause -> cause.culprits().stream())
                .distinct()
                .toList();
        return hosts.isEmpty() ? otherCulprits() : hosts;
    }

    /** Returns the addresses of the {@link #sufferers}. */
    List<String> suffered() {
        return sufferers.stream().map(NamedHost::getHost).toList();
    }

    /** Returns the culprits that no cause names. */
    public List<String> otherCulprits() {
        return culprits.stream()
                .map(NamedHost::getHost)
                .filter(host ->
                        causes.stream().noneMatch(cause -> cause.culprits().contains(host)))
                .toList();
    }

    /** Returns whether no event gives the beginning, so that it was read from the sums of several seconds. */
    public boolean isSinceEstimated() {
        return causes.stream().noneMatch(cause -> !cause.kind().isEstimated() && cause.sinceNanos() == sinceNanos);
    }

    /** Returns whether the trouble has stopped without an event that gives the time. */
    public boolean isLastEstimated() {
        return !goesOn()
                && causes.stream()
                        .noneMatch(cause -> !cause.isEndEstimated() && cause.lastNanos(lastNanos) == lastNanos);
    }

    /** Returns whether the page is only waiting to close, because its last cause was seen to end. */
    public boolean isMended() {
        return state == State.QUIET && !isLastEstimated() && causes.stream().noneMatch(Finding::isPaused);
    }

    /** Returns whether this key belongs to the incident's pattern or to one of its causes. */
    public boolean concerns(Key other) {
        return new KeyPattern(subject).matches(other)
                || key.equals(Optional.of(other))
                || causes.stream().anyMatch(cause -> cause.concerns(other));
    }

    /** Returns whether the incident's page was open in a part of this time. */
    boolean overlaps(long fromNanos, long toNanos) {
        return toNanos >= sinceNanos - SLACK_NANOS && (state.isOpen() || fromNanos <= knownNanos + SLACK_NANOS);
    }

    /** Returns this record with the team that is paged for it. */
    public IncidentRecord pagedTo(String paged) {
        return with(state, knownNanos, closesNanos, paged);
    }

    /** Returns this record as it stands once nobody follows it any more. */
    IncidentRecord closed(State next, long atNanos) {
        return with(next, atNanos, OptionalLong.empty(), team);
    }

    private IncidentRecord with(State state, long knownNanos, OptionalLong closesNanos, String team) {
        return new IncidentRecord(
                id,
                subject,
                key,
                state,
                sinceNanos,
                lastNanos,
                knownNanos,
                closesNanos,
                isCritical,
                team,
                sufferers,
                culprits,
                harm,
                cost,
                unobservedNanos,
                causes);
    }
}
