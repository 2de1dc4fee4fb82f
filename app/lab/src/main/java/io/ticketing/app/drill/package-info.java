/** Failover drills, which inject a fault under load and measure what clients see. */
@NullMarked
package io.ticketing.app.drill;

import org.jspecify.annotations.NullMarked;
