/** Measures how soon a reader that arrives in the middle of a hang has the answer. */
@NullMarked
package io.ticketing.benchmarks.arrival;

import org.jspecify.annotations.NullMarked;
