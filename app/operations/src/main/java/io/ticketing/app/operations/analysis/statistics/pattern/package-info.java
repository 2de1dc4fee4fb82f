/** Asks the account for the statistics of each pattern, and judges its lease. */
@NullMarked
package io.ticketing.app.operations.analysis.statistics.pattern;

import org.jspecify.annotations.NullMarked;
