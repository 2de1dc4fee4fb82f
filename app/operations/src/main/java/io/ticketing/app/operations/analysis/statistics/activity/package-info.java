/** Asks the account for the activity of the whole server in the last hour, for the charts of the overview. */
@NullMarked
package io.ticketing.app.operations.analysis.statistics.activity;

import org.jspecify.annotations.NullMarked;
