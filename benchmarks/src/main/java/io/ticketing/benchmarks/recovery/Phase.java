package io.ticketing.benchmarks.recovery;

import java.io.IOException;

/** One part of the benchmark. It starts its own cluster, and leaves nothing behind. */
interface Phase {
    Section run(Entrant entrant) throws IOException, InterruptedException;
}
