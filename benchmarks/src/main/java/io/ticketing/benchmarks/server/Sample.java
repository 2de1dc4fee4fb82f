package io.ticketing.benchmarks.server;

/**
 * One period of load on a server.
 *
 * @param processorNanos the processor time of the server's whole process, including garbage collection
 */
record Sample(long operations, long nanos, long processorNanos) {
    Sample plus(Sample other) {
        return new Sample(operations + other.operations, nanos + other.nanos, processorNanos + other.processorNanos);
    }

    double microsPerOperation() {
        return nanos / 1e3 / operations;
    }

    double perSecond() {
        return operations * 1e9 / nanos;
    }

    double processorMicrosPerOperation() {
        return processorNanos / 1e3 / operations;
    }

    double percentOfACore() {
        return 100.0 * processorNanos / nanos;
    }
}
