package io.ticketing.app.learn.puzzles;

/**
 * How far a program has come.
 *
 * @param line the index of the line that runs next or awaits its reply; the number of lines at the end
 * @param hasGivenUp whether a check has failed or a token was rejected, after which only the releases run
 */
public record ProgramState(int line, Status status, boolean hasGivenUp) {
    /** What a program is doing or waiting for. */
    public enum Status {
        NOT_STARTED,
        RUNNING,
        PAUSED,
        QUEUED,
        REQUEST_DELAYED,
        REPLY_DELAYED,
        /** Its message is lost, and its timeout has not ended yet. */
        AWAITING_TIMEOUT,
        /** Its message is lost, and it has no timeout. */
        STUCK,
        FINISHED
    }
}
