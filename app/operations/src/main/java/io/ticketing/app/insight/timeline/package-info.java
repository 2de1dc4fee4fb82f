/** The holds and waits of one key or client over time. */
@NullMarked
package io.ticketing.app.insight.timeline;

import org.jspecify.annotations.NullMarked;
