package io.ticketing.app.operations.analysis.statistics.timeline;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.WaiterGroup;
import io.ticketing.app.operations.analysis.series.Gap;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The timeline of the holds and waits of one key, owner id, connection or host. Instances are immutable.
 *
 * @param subject the key, owner id, connection or host; empty until one is selected
 * @param spans the holds and waits in order of their end, followed by those still in progress
 * @param clients the same holds and waits, grouped by client
 * @param patterns the pattern of each key in the holds and waits
 * @param unseen the waiters of the key that have no bar because their request was not seen
 * @param gaps the periods whose events were missed, in order; they are the same for every timeline
 * @param leftOut how many older holds and waits were evicted, on any timeline
 * @param fromNanos the time since which all holds and waits are known, from the local monotonic clock
 * @param toNanos the time of the snapshot, from the local monotonic clock
 * @param wallMillis the server's wall time at {@code toNanos}; 0 before the first event
 * @param clockJump the latest jump of the server's wall clock
 */
public record TimelineSnapshot(
        Optional<Subject> subject,
        List<LockSpan> spans,
        List<ClientSpans> clients,
        Map<Key, KeyPattern> patterns,
        List<WaiterGroup> unseen,
        List<Gap> gaps,
        long leftOut,
        long fromNanos,
        long toNanos,
        long wallMillis,
        Optional<WallClockJump> clockJump) {
    public static final TimelineSnapshot NONE = new TimelineSnapshot(
            Optional.empty(), List.of(), List.of(), Map.of(), List.of(), List.of(), 0, 0, 0, 0, Optional.empty());
}
