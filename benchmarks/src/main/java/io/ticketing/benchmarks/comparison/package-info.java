/** Compares Ticketing with other lock services, under the same loads in the same run. */
@NullMarked
package io.ticketing.benchmarks.comparison;

import org.jspecify.annotations.NullMarked;
