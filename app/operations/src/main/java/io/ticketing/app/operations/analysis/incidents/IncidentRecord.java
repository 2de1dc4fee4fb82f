package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.proto.NamedHost;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;

/**
 * An incident from its beginning to its end, as the journal keeps it and as lists show it. Times are from the local
 * monotonic clock, and texts are unescaped user text. Instances are immutable.
 *
 * @param id identifies the record in later lists
 * @param subject the pattern, or an empty string for the service itself
 * @param lastNanos when the trouble was last seen
 * @param knownNanos when the incident ended, or else when it was last known to be open
 * @param isCritical whether the incident has had a critical finding
 * @param team the team that was paged; empty if there is none, or if no monitor has told of the incident
 * @param sufferers the hosts that have suffered, the worst first. Only a monitor gives hosts their names
 * @param harm says who suffers how much; empty if a finding alone is the reason for the incident
 * @param failed the requests that have failed since the beginning
 * @param cause the finding that explains the incident, as it was last seen. It offers no release, for which a view takes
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
        boolean isCritical,
        String team,
        List<NamedHost> sufferers,
        List<NamedHost> culprits,
        Optional<FindingMessage> harm,
        long failed,
        Optional<Finding> cause) {

    /** The states in the order in which lists show them. */
    public enum State {
        OPEN,
        /** The page is still open, but the trouble has stopped for now. */
        QUIET,
        /** The incident was open when its monitor stopped watching. */
        UNKNOWN,
        ENDED;

        public boolean isOpen() {
            return this == OPEN || this == QUIET;
        }
    }

    /** Returns whether this key belongs to the incident's pattern or to its cause. */
    public boolean concerns(Key other) {
        return new KeyPattern(subject).matches(other)
                || key.equals(Optional.of(other))
                || cause.filter(finding -> finding.concerns(other)).isPresent();
    }

    IncidentRecord with(State next, long fromNanos) {
        return with(id, next, fromNanos);
    }

    IncidentRecord withId(String other) {
        return with(other, state, sinceNanos);
    }

    private IncidentRecord with(String name, State next, long fromNanos) {
        return new IncidentRecord(
                name,
                subject,
                key,
                next,
                fromNanos,
                lastNanos,
                knownNanos,
                isCritical,
                team,
                sufferers,
                culprits,
                harm,
                failed,
                cause);
    }
}
