package io.ticketing.app.ui.timeline;

import io.ticketing.app.insight.locks.LockSpan;

/**
 * A bar of the timeline (a hold or a wait) with the horizontal lane that it is drawn in.
 *
 * @param lane the lane's index, starting with 0 at the top
 */
record PlacedBar(LockSpan span, int lane) {}
