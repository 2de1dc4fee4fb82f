/** Benchmarks of a single server: throughput, growth, and the cost of a data directory, the history and observers. */
@NullMarked
package io.ticketing.benchmarks.server;

import org.jspecify.annotations.NullMarked;
