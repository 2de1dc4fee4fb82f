package io.ticketing.history;

/**
 * One request, sent once, and what became of it. A client that sends again makes an operation of each attempt: the first
 * may have happened though its reply was lost.
 *
 * @param id of its own within the history, above 0
 * @param client who asked, for the reader only
 * @param callNanos when the request left the client, by the one clock of the history
 * @param returnNanos when its outcome was there, not before the call; {@link #OPEN} while it is not
 */
public record Operation(long id, String client, Request request, long callNanos, long returnNanos, Outcome outcome) {
    /** The return of what has not returned. */
    public static final long OPEN = Long.MAX_VALUE;

    /** Checks that it returns after its call, with an outcome that answers its request. */
    public Operation {
        if (returnNanos < callNanos) {
            throw new IllegalArgumentException("Operation " + id + " returns before its call.");
        }
        if (!answers(request, outcome)) {
            throw new IllegalArgumentException("Operation " + id + ": " + outcome + " does not answer " + request);
        }
    }

    /** A request that has just been sent: whatever comes of it is unknown. */
    public static Operation open(long id, String client, Request request, long callNanos) {
        return new Operation(id, client, request, callNanos, OPEN, new Outcome.Unknown());
    }

    /** The same with its outcome. */
    public Operation returned(Outcome what, long atNanos) {
        return new Operation(id, client, request, callNanos, atNanos, what);
    }

    private static boolean answers(Request request, Outcome outcome) {
        return switch (outcome.type()) {
            case GRANTED, TIMED_OUT, BUSY -> request instanceof Request.Acquire;
            case RELEASED, NOT_CURRENT -> request instanceof Request.Release;
            case NOTHING_DONE, UNKNOWN -> true;
        };
    }

    /** Whether it may have had an effect that nobody reported. */
    public boolean isUnknown() {
        return outcome instanceof Outcome.Unknown;
    }

    /** Whether it had returned when the other one was called. */
    public boolean isBefore(Operation other) {
        return returnNanos < other.callNanos;
    }
}
