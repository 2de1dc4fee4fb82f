/** Builds the timeline of the holds and waits of one key or client. */
@NullMarked
package io.ticketing.app.insight.timeline;

import org.jspecify.annotations.NullMarked;
