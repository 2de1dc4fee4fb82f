package io.ticketing.app.operations.analysis.findings.generator;

import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * A round of work that a thread repeats: acquire, hold, release, pause. Durations are in seconds.
 *
 * @param pause the pause after each round, whether or not the key was granted
 */
record Job(Supplier<String> keys, int waitSeconds, int leaseSeconds, DoubleSupplier hold, DoubleSupplier pause) {}
