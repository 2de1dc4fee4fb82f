package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.problem.Problem;
import java.util.OptionalDouble;

/** How far the loading of a server's history has come. */
public sealed interface HistoryOutcome {
    /** The history has not been requested, because the server or the leader has not been reached. */
    record NotReached() implements HistoryOutcome {}

    /** The history is being downloaded or read, and this share of the work is done, from 0 to 1. */
    record Reading(double share) implements HistoryOutcome {}

    /** The server keeps no history. */
    record NotKept() implements HistoryOutcome {}

    /** The history could not be downloaded or read. */
    record Failed(Problem problem) implements HistoryOutcome {}

    /** The store knows the history, and this analysis has seen it and all updates since. */
    record Read(Analysis analysis) implements HistoryOutcome {}

    /** The server has restarted or was left, so there is nothing to catch up on. */
    record Abandoned() implements HistoryOutcome {}

    /** Returns whether another outcome is still to come. */
    default boolean isPending() {
        return progress().isPresent();
    }

    /** Returns the share of the work that is done, from 0 to 1, while another outcome is still to come. */
    default OptionalDouble progress() {
        return switch (this) {
            case NotReached _ -> OptionalDouble.of(0);
            case Reading(double share) -> OptionalDouble.of(share);
            default -> OptionalDouble.empty();
        };
    }
}
