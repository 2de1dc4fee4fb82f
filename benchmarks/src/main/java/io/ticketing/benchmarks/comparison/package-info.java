/** Compares Ticketing with other lock services and with other builds of itself, under the same loads in the same run. */
@NullMarked
package io.ticketing.benchmarks.comparison;

import org.jspecify.annotations.NullMarked;
