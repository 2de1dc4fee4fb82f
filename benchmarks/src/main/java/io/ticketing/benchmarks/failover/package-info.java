/** Measures how soon a slow or overloaded cluster replaces its leader. */
@NullMarked
package io.ticketing.benchmarks.failover;

import org.jspecify.annotations.NullMarked;
