/** Computes the statistics of contended keys and clients, and the heat map. */
@NullMarked
package io.ticketing.app.insight.contention;

import org.jspecify.annotations.NullMarked;
