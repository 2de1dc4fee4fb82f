/** Measures what {@code ticketing monitor} costs. */
@NullMarked
package io.ticketing.benchmarks.monitor;

import org.jspecify.annotations.NullMarked;
