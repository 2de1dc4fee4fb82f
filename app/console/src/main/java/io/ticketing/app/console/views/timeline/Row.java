package io.ticketing.app.console.views.timeline;

import io.ticketing.app.operations.analysis.locks.LockSpan;
import java.util.List;

/**
 * One line of bars that do not overlap. A lane has several rows if its requests ran concurrently.
 *
 * @param index the position of the row within its lane
 * @param bars the bars, sorted by start time
 */
record Row(Lane lane, int index, List<LockSpan> bars) {
    String id() {
        return index + " " + lane.id();
    }

    Row with(List<LockSpan> otherBars) {
        return new Row(lane, index, otherBars);
    }
}
