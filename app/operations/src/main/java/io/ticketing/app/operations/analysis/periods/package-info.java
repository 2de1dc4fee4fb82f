/** The sums of patterns and hosts that the journal keeps, for a day, a week and a month. */
@NullMarked
package io.ticketing.app.operations.analysis.periods;

import org.jspecify.annotations.NullMarked;
