/** Groups keys into patterns by replacing their ids, and keeps statistics for each pattern. */
@NullMarked
package io.ticketing.app.operations.analysis.statistics.pattern;

import org.jspecify.annotations.NullMarked;
