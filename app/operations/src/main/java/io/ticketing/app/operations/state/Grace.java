package io.ticketing.app.operations.state;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.problem.Problem;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The wait after a crash: a single server may have forgotten short leases, and grants nothing until those have ended.
 * Instants use the local monotonic clock. This record is immutable.
 *
 * @param sinceNanos when the server started
 */
public record Grace(long sinceNanos, long endNanos) {
    /** Returns the wait that a server which answers has named in its newest report. */
    public static Optional<Grace> of(Nodes nodes) {
        return nodes.server()
                .map(NodeState::facts)
                .filter(facts -> facts.figures().getGraceMillis() > 0)
                .map(facts -> new Grace(
                        facts.startNanos(),
                        facts.statisticsNanos()
                                + TimeUnit.MILLISECONDS.toNanos(facts.figures().getGraceMillis())));
    }

    /** Returns the rest of the wait in whole seconds. It is at least one, because only a report shows that it is over. */
    public Duration leftAt(long nowNanos) {
        return Duration.ofSeconds(Math.max(1, Math.ceilDiv(endNanos - nowNanos, TimeUnit.SECONDS.toNanos(1))));
    }

    /** Says why nothing is granted, and for how long. */
    public Problem noticeAt(long nowNanos) {
        return notice(leftAt(nowNanos));
    }

    public static Problem notice(Duration left) {
        return AppProblem.of("grace", Formats.duration(left));
    }

    public static Problem advice() {
        return AppProblem.of("grace.advice");
    }
}
