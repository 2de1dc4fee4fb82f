/** Computes the statistics of contended keys and clients, and the heat map. */
@NullMarked
package io.ticketing.app.operations.analysis.statistics.contention;

import org.jspecify.annotations.NullMarked;
