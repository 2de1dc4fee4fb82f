package io.ticketing.app.ui.timeline;

import io.ticketing.app.insight.locks.Bar;

/**
 * A bar in its place.
 *
 * @param lane from 0, downwards
 */
record PlacedBar(Bar bar, int lane) {}
