package io.ticketing.server.check;

/**
 * The result of one startup check.
 *
 * @param what a short name for the thing that was checked
 * @param sentence what was found and, for a problem, what to do
 */
public record StartFinding(String what, Status status, String sentence) {
    public enum Status {
        /** The check passed. */
        FINE,
        /** The server can start, but the operator should know about this. */
        WARNING,
        /** The server would fail to start, or would be unusable. */
        WRONG
    }

    static StartFinding fine(String what, String sentence) {
        return new StartFinding(what, Status.FINE, sentence);
    }

    static StartFinding warning(String what, String sentence) {
        return new StartFinding(what, Status.WARNING, sentence);
    }

    static StartFinding wrong(String what, String sentence) {
        return new StartFinding(what, Status.WRONG, sentence);
    }
}
