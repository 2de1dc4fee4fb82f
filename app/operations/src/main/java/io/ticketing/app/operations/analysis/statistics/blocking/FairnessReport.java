package io.ticketing.app.operations.analysis.statistics.blocking;

import java.util.List;

/**
 * The result of checking that queues were served in order. Instances are immutable.
 *
 * @param errors the most recent violations after a release, newest first
 * @param totalErrors the total number of violations
 * @param checked the number of grants that were checked against the queue
 * @param unchecked the number of grants whose queue was unknown because events were missed
 * @param overtakenByExpiry the number of waiters that were overtaken after a lease expired, which the specification
 *     allows
 */
public record FairnessReport(
        List<Overtaking> errors, long totalErrors, long checked, long unchecked, long overtakenByExpiry) {
    public static final FairnessReport NONE = new FairnessReport(List.of(), 0, 0, 0, 0);
}
