package io.ticketing.benchmarks.server;

/**
 * One period of load on a server.
 *
 * @param processorNanos the processor time of the server's whole process, including garbage collection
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
