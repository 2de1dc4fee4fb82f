package io.ticketing.server.relay;

/** Numbers the requests of all connections, and limits how many unanswered requests the relay remembers. */
final class RequestBudget {
    /** More than the waiters that a server allows by default. */
    static final int MAX_OPEN = 300_000;

    private long lastId;
    private int open;

    long nextId() {
        return ++lastId;
    }

    /** Counts one more unanswered request, or returns false if the limit is reached. */
    boolean take() {
        if (open >= MAX_OPEN) {
            return false;
        }
        open++;
        return true;
    }

    void giveBack(int requests) {
        open -= requests;
    }
}
