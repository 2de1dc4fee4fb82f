package io.ticketing.app.bench;

/**
 * A while under load.
 *
 * @param processorNanos of the server's process, with all its threads and its garbage collection
 */
record Turn(long operations, long nanos, long processorNanos) {
    Turn plus(Turn other) {
        return new Turn(operations + other.operations, nanos + other.nanos, processorNanos + other.processorNanos);
    }

    double microsEach() {
        return nanos / 1e3 / operations;
    }

    double perSecond() {
        return operations * 1e9 / nanos;
    }

    double processorMicrosEach() {
        return processorNanos / 1e3 / operations;
    }

    double percentOfACore() {
        return 100.0 * processorNanos / nanos;
    }
}
