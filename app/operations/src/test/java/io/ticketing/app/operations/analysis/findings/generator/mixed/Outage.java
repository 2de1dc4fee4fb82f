package io.ticketing.app.operations.analysis.findings.generator.mixed;

/** A time in which the service answers nobody. Times are seconds since the start of the run. */
record Outage(int from, int seconds) {
    static final Outage NONE = new Outage(0, 0);

    /** No healthy key is much more than half busy, so the backlog takes about as long as the outage to drain. */
    int recovered() {
        return from + 2 * seconds;
    }

    /** Returns whether the outage or its backlog falls into this time. */
    boolean touches(double began, double ended) {
        return began < recovered() && ended > from;
    }
}
