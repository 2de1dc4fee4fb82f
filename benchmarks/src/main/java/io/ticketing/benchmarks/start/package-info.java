/** Measures how long commands and the console take to start. */
@NullMarked
package io.ticketing.benchmarks.start;

import org.jspecify.annotations.NullMarked;
