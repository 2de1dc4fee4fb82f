/**
 * Counts what every request experienced, and charges each wait and failure to the hold that stood in its way. No other
 * package counts or blames: tables, charts, alarms and findings put questions to the {@code Account}.
 */
@NullMarked
package io.ticketing.app.operations.analysis.account;

import org.jspecify.annotations.NullMarked;
