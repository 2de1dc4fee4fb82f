package io.ticketing.app.insight.timeline;

import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.locks.Bar;
import io.ticketing.app.insight.locks.Waiters;
import io.ticketing.app.insight.series.Gap;
import java.util.List;
import java.util.Optional;

/**
 * What is known of one subject over time. Immutable.
 *
 * @param subject nothing before one was chosen
 * @param bars by their end, those that last at the end
 * @param unseen who waits for the key and has no bar, since the request was not seen
 * @param gaps in order; they concern every subject
 * @param leftOut how many older bars of all subjects were given up
 * @param fromNanos local monotonic instant since when all bars are known
 * @param toNanos local monotonic instant of the snapshot
 * @param wallMillis the server's wall clock at {@code toNanos}; 0 before the first event
 * @param clockSet the last time that this clock was set
 */
public record TimeLineSnapshot(
        Optional<Subject> subject,
        List<Bar> bars,
        List<Waiters> unseen,
        List<Gap> gaps,
        long leftOut,
        long fromNanos,
        long toNanos,
        long wallMillis,
        Optional<ClockSet> clockSet) {
    public static final TimeLineSnapshot NONE =
            new TimeLineSnapshot(Optional.empty(), List.of(), List.of(), List.of(), 0, 0, 0, 0, Optional.empty());
}
