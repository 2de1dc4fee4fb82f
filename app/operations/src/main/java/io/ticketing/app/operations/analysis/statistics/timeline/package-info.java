/** Builds the timeline of the holds and waits of one key or client. */
@NullMarked
package io.ticketing.app.operations.analysis.statistics.timeline;

import org.jspecify.annotations.NullMarked;
