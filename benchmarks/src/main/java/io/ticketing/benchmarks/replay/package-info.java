/** Measures how quickly the analysis catches up with a recording. */
@NullMarked
package io.ticketing.benchmarks.replay;

import org.jspecify.annotations.NullMarked;
