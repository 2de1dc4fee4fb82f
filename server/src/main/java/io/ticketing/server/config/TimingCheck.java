package io.ticketing.server.config;

import io.ticketing.protocol.DurationText;
import io.ticketing.protocol.TypedText;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Reads a cluster's times. Where only one of the two is said, the other one keeps its distance. */
final class TimingCheck {
    private static final int LONGEST_MILLIS = 600_000;
    /** The election time-out is at least this many heartbeats, or one late heartbeat would cost the leader its place. */
    private static final int FEWEST_HEARTBEATS = 2;
    /** What it is by default. */
    private static final int HEARTBEATS =
            ClusterTiming.DEFAULT.electionTimeoutMinMillis() / ClusterTiming.DEFAULT.heartbeatMillis();

    private final ClusterStatements statements;
    private final List<ConfigProblem> problems;

    TimingCheck(ClusterStatements statements, List<ConfigProblem> problems) {
        this.statements = statements;
        this.problems = problems;
    }

    /** The times; empty after a problem. */
    Optional<ClusterTiming> check() {
        int before = problems.size();
        Optional<Integer> heartbeat = statements.heartbeatMillis().flatMap(this::heartbeat);
        Optional<Range> election = statements.electionTimeoutMillis().flatMap(this::election);
        if (problems.size() > before) {
            return Optional.empty();
        }
        ClusterTiming timing = timing(heartbeat, election);
        return isApart(timing) ? Optional.of(timing) : Optional.empty();
    }

    private static ClusterTiming timing(Optional<Integer> heartbeat, Optional<Range> election) {
        ClusterTiming standard = ClusterTiming.DEFAULT;
        Range range = election.orElseGet(() -> Range.from(Math.max(
                standard.electionTimeoutMinMillis(), HEARTBEATS * heartbeat.orElse(standard.heartbeatMillis()))));
        int millis =
                heartbeat.orElseGet(() -> Math.max(1, Math.min(standard.heartbeatMillis(), range.min() / HEARTBEATS)));
        return new ClusterTiming(millis, range.min(), range.max());
    }

    private boolean isApart(ClusterTiming timing) {
        if (timing.heartbeatMillis() * FEWEST_HEARTBEATS <= timing.electionTimeoutMinMillis()) {
            return true;
        }
        Stated source = statements
                .heartbeatMillis()
                .or(statements::electionTimeoutMillis)
                .orElseThrow();
        problems.add(source.problem("A heartbeat every " + timing.heartbeatMillis()
                + " ms is not well below the election time-out of " + timing.electionTimeoutMinMillis()
                + " ms; take at most " + timing.electionTimeoutMinMillis() / FEWEST_HEARTBEATS
                + " ms, or a time-out of at least " + timing.heartbeatMillis() * FEWEST_HEARTBEATS + " ms."));
        return false;
    }

    private Optional<Integer> heartbeat(Stated stated) {
        Optional<Integer> millis = millis(stated.value());
        if (millis.isEmpty()) {
            problems.add(stated.problem("A heartbeat is a whole number of milliseconds from 1 to " + LONGEST_MILLIS
                    + ", not \"" + stated.value() + "\"."));
        }
        return millis;
    }

    private Optional<Range> election(Stated stated) {
        Optional<Range> range = range(stated.value());
        if (range.isEmpty()) {
            problems.add(stated.problem("An election time-out is MIN or MIN..MAX in whole milliseconds from 1 to "
                    + LONGEST_MILLIS + " with MAX over MIN, such as 300..600, not \"" + stated.value() + "\"."));
        }
        return range;
    }

    private static Optional<Range> range(String text) {
        String[] ends = TypedText.plain(text).split("\\.\\.|[-–]", 2);
        if (ends.length == 1) {
            return millis(text).map(Range::from);
        }
        Optional<Integer> max = millis(ends[1]);
        // In 1..2s the unit is that of both ends.
        String unit = ends[0].chars().anyMatch(Character::isLetter) ? "" : ends[1].replaceAll("\\P{L}", "");
        return millis(ends[0] + unit)
                .flatMap(min -> max.filter(end -> end > min).map(end -> new Range(min, end)));
    }

    private static Optional<Integer> millis(String text) {
        return DurationText.wholeInRange(text, ChronoUnit.MILLIS, 1, LONGEST_MILLIS).stream()
                .boxed()
                .findFirst();
    }

    private record Range(int min, int max) {
        /** Nodes that stand for election at different times elect somebody: the longest wait is twice the shortest. */
        static Range from(int min) {
            return new Range(min, 2 * min);
        }
    }
}
