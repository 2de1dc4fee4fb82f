package io.ticketing.server.check;

/**
 * One thing that a start needs.
 *
 * @param what in a few words
 * @param sentence what was found; of a problem with the next move
 */
public record StartFinding(String what, Status status, String sentence) {
    /** What became of it. */
    public enum Status {
        /** As it should be. */
        FINE,
        /** No reason not to start, but to be known. */
        WARNING,
        /** The server would not start, or not be of use. */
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
