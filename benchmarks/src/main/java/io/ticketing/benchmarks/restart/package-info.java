/** Measures how long a node of a cluster takes to catch up after a restart. */
@NullMarked
package io.ticketing.benchmarks.restart;

import org.jspecify.annotations.NullMarked;
