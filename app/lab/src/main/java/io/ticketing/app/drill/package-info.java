/** Failover drills: load, a fault, and what clients saw of it. */
@NullMarked
package io.ticketing.app.drill;

import org.jspecify.annotations.NullMarked;
