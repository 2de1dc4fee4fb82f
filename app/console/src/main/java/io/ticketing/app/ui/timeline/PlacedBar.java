package io.ticketing.app.ui.timeline;

import io.ticketing.app.insight.locks.Bar;

/**
 * A bar with its lane.
 *
 * @param lane the lane's index, starting with 0 at the top
 */
record PlacedBar(Bar bar, int lane) {}
