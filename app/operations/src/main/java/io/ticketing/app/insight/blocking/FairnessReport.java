package io.ticketing.app.insight.blocking;

import java.util.List;

/**
 * Whether the queues were served in their order. Immutable.
 *
 * @param errors the newest violations on the release path, newest first
 * @param errorsInAll how many there were
 * @param checked grants that were held against the queue
 * @param unchecked grants whose queue was not known, since events were missed
 * @param overtakenByExpiry waiters overtaken where a lease ended, which the specification allows
 */
public record FairnessReport(
        List<Overtaking> errors, long errorsInAll, long checked, long unchecked, long overtakenByExpiry) {
    public static final FairnessReport NONE = new FairnessReport(List.of(), 0, 0, 0, 0);
}
