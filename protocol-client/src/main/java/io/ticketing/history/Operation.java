package io.ticketing.history;

/**
 * One attempt at a request, with its outcome. Each retry is a separate operation, because an earlier attempt may have
 * been executed although its reply was lost.
 *
 * @param id a positive number that is unique within the client history
 * @param client the name of the client, which is used only in reports
 * @param callNanos when the client sent the request, by the clock that all recorded clients share
 * @param returnNanos when the outcome arrived, which is not before the call; {@link #OPEN} if it has not arrived
 */
public record Operation(long id, String client, Request request, long callNanos, long returnNanos, Outcome outcome) {
    /** The return time of an operation that has not returned. */
    public static final long OPEN = Long.MAX_VALUE;

    /**
     * Validates the operation.
     *
     * @throws IllegalArgumentException if it returns before its call, or the outcome does not fit the request
     */
    public Operation {
        if (returnNanos < callNanos) {
            throw new IllegalArgumentException("Operation " + id + " returns before its call.");
        }
        if (!answers(request, outcome)) {
            throw new IllegalArgumentException("Operation " + id + ": " + outcome + " does not answer " + request);
        }
    }

    /** Returns an operation that has just been sent and whose outcome is still unknown. */
    public static Operation open(long id, String client, Request request, long callNanos) {
        return new Operation(id, client, request, callNanos, OPEN, new Outcome.Unknown());
    }

    /** Returns a copy with this outcome and return time. */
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

    /** Returns whether the outcome is unknown, so that the operation may or may not have taken effect. */
    public boolean isUnknown() {
        return outcome instanceof Outcome.Unknown;
    }

    /** Returns whether this operation returned before the other one was called. */
    public boolean isBefore(Operation other) {
        return returnNanos < other.callNanos;
    }
}
