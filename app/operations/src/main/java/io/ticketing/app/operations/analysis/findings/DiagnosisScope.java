package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.ServiceLevel;
import java.util.OptionalLong;

/**
 * Describes for which period a server was checked for problems. An empty list of problems means something only for that
 * period. Times are from the local monotonic clock. Instances are immutable.
 *
 * @param fromNanos when observation began, but at most one hour ago
 * @param toNanos the time up to which the server was observed
 * @param unobservedNanos how much time between the two was not observed
 * @param events the number of events seen
 * @param isLoadingHistory whether the server's history is still being loaded, so that more problems may appear
 * @param startedNanos when the server started, if it is a single server that does not persist its locks and nothing
 *     earlier is known
 * @param served how clients were served at the end of the period
 */
public record DiagnosisScope(
        ObservationState observationState,
        long fromNanos,
        long toNanos,
        long unobservedNanos,
        long events,
        boolean isLoadingHistory,
        OptionalLong startedNanos,
        ServiceLevel served) {
    static final DiagnosisScope NONE =
            new DiagnosisScope(ObservationState.NO_SERVER, 0, 0, 0, 0, false, OptionalLong.empty(), ServiceLevel.NONE);

    /**
     * Says whether keys and events are currently arriving. Only in the state {@link #LIVE} may the console show that
     * there are no problems.
     */
    public enum ObservationState {
        /** No server is selected. */
        NO_SERVER,
        /** A server is selected, but none of its keys has been received yet. */
        NOT_YET,
        /** Keys and events are up to date. */
        LIVE,
        /** Keys and events were arriving earlier and have stopped. */
        INTERRUPTED
    }
}
