package io.ticketing.app.ui.timeline;

import io.ticketing.app.insight.locks.LockSpan;

/**
 * A bar with its lane.
 *
 * @param lane the lane's index, starting with 0 at the top
 */
record PlacedBar(LockSpan span, int lane) {}
