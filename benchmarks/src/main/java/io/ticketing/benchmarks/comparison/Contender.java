package io.ticketing.benchmarks.comparison;

/** A service whose client is called by one kind of threads. */
record Contender(String service, ThreadKind threads) {
    @Override
    public String toString() {
        return service + ", " + threads;
    }
}
