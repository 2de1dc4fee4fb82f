package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.ServiceLevel;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Describes for which period a server was checked for problems. An empty list of problems means something only for that
 * period. Times are from the local monotonic clock. Instances are immutable.
 *
 * @param fromNanos when observation began, but at most one hour ago
 * @param toNanos the time up to which the server was observed
 * @param unobservedNanos how much time between the two was not observed
 * @param events the number of events seen
 * @param loading what is still being read, so that more problems may appear
 * @param startedNanos when the server started, if it is a single server that does not persist its locks and nothing
 *     earlier is known
 * @param served how clients were served at the end of the period
 * @param blindSpots what {@code served} could not count
 * @param failures what internal errors have cost the diagnosis
 */
public record DiagnosisScope(
        ObservationState observationState,
        long fromNanos,
        long toNanos,
        long unobservedNanos,
        long events,
        Optional<Loading> loading,
        OptionalLong startedNanos,
        ServiceLevel served,
        BlindSpots blindSpots,
        Failures failures) {
    public static final DiagnosisScope NONE = new DiagnosisScope(
            ObservationState.NO_SERVER,
            0,
            0,
            0,
            0,
            Optional.empty(),
            OptionalLong.empty(),
            ServiceLevel.NONE,
            BlindSpots.NONE,
            Failures.NONE);

    /** Returns whether keys and events are up to date. */
    public boolean isLive() {
        return observationState == ObservationState.LIVE;
    }

    public boolean isLoadingHistory() {
        return loading.filter(one -> one.part() == Loading.Part.HISTORY).isPresent();
    }

    /** Returns whether the checks have seen the present, and wait for nothing. */
    public boolean isComplete() {
        return isLive() && loading.isEmpty();
    }

    /** Returns whether the server answers, but its events have not reached the present. */
    public boolean isCatchingUp() {
        return loading.isPresent() && !isLive();
    }

    /**
     * Returns this scope while something is being read.
     *
     * @param isBehind whether the events have not reached the present, so that the scope is not live
     */
    public DiagnosisScope whileLoading(Loading next, boolean isBehind) {
        return with(isBehind && isLive() ? ObservationState.INTERRUPTED : observationState, Optional.of(next));
    }

    DiagnosisScope with(ObservationState state, Optional<Loading> next) {
        return new DiagnosisScope(
                state, fromNanos, toNanos, unobservedNanos, events, next, startedNanos, served, blindSpots, failures);
    }

    /** Returns whether an internal error has stopped the whole diagnosis. */
    public boolean hasStopped() {
        return observationState == ObservationState.STOPPED;
    }

    /** Returns whether the diagnosis has stopped or lacks a check, so that having no finding proves nothing. */
    public boolean isImpaired() {
        return hasStopped() || !failures.checks().isEmpty();
    }

    /**
     * Returns whether the diagnosis is impaired, or has begun afresh within the last hour. Then it has forgotten what is
     * usual, and may take a hang for a harmless long hold.
     */
    public boolean hasFailed() {
        return isImpaired() || failures.restartedNanos().isPresent();
    }

    /**
     * What internal errors have cost a diagnosis.
     *
     * @param checks the kinds of finding that are not looked for, and not listed as active
     * @param restartedNanos when the diagnosis began afresh, if that was within the last hour
     */
    public record Failures(Set<FindingKind> checks, OptionalLong restartedNanos) {
        public static final Failures NONE = new Failures(Set.of(), OptionalLong.empty());
    }

    /** Returns the length of the period, rounded to whole minutes. */
    public long minutes() {
        return Math.round((toNanos - fromNanos) / (double) TimeWindow.MINUTE.nanos());
    }

    /**
     * The parts of the last five minutes whose requests are not known.
     *
     * @param periodNanos the five minutes, or less if observation began later
     * @param downtimeNanos for how much of the period there was no service, at most
     * @param takeoverNanos present if the period begins with the end of a downtime whose length is unknown
     * @param exist whether requests may have failed that were not counted, in a downtime or while nothing was observed
     */
    public record BlindSpots(long periodNanos, long downtimeNanos, OptionalLong takeoverNanos, boolean exist) {
        /** Every request is known. */
        public static final BlindSpots NONE = new BlindSpots(0, 0, OptionalLong.empty(), false);

        /** The outage before the first observed term ends within this time of the start of observation. */
        private static final long START_NANOS = TimeUnit.SECONDS.toNanos(2);

        public static BlindSpots of(Coverage coverage, long nowNanos) {
            long fromNanos = Math.max(coverage.fromNanos(nowNanos), nowNanos - TimeWindow.FIVE_MINUTES.nanos());
            long downtimeNanos = coverage.downtimeNanos(fromNanos, nowNanos);
            long settledNanos = Math.min(fromNanos + START_NANOS, nowNanos);
            OptionalLong takeoverNanos = coverage.firstTakeoverNanos().stream()
                    .filter(nanos -> nanos >= fromNanos - START_NANOS)
                    .findAny();
            return new BlindSpots(
                    nowNanos - fromNanos,
                    downtimeNanos,
                    takeoverNanos,
                    downtimeNanos > 0
                            || takeoverNanos.isPresent()
                            || coverage.hasOutage(settledNanos, nowNanos)
                            || coverage.observedNanos(settledNanos, nowNanos) < nowNanos - settledNanos);
        }
    }

    /**
     * Says whether keys and events are currently arriving. Only in the state {@link #LIVE} may the console show that
     * there are no problems.
     */
    public enum ObservationState {
        /** No server is selected. */
        NO_SERVER,
        /** A server is selected, but its keys and events have not been up to date yet. */
        NOT_YET,
        /** Keys and events are up to date. */
        LIVE,
        /** Keys and events were up to date earlier, and have stopped or are late. */
        INTERRUPTED,
        /** The diagnosis itself has stopped, and has no results. */
        STOPPED
    }
}
