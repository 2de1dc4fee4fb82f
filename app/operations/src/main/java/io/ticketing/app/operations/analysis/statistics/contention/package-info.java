/** Asks the account for the statistics of contended keys, and for the heat map. */
@NullMarked
package io.ticketing.app.operations.analysis.statistics.contention;

import org.jspecify.annotations.NullMarked;
