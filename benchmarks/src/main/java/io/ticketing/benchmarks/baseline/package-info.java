/** A minimal lock server that shows what the network and mutual exclusion alone cost. */
@NullMarked
package io.ticketing.benchmarks.baseline;

import org.jspecify.annotations.NullMarked;
