package io.ticketing.app.operations.analysis.alarms;

import java.util.List;

/**
 * The alarms at one instant. Instances are immutable.
 *
 * @param current a limited number of active alarms, in the order in which they started
 * @param ended a limited number of ended alarms, newest first
 * @param more the number of active alarms beyond the limit
 * @param missedEvents the number of events that were missed and therefore not counted
 */
public record AlarmsSnapshot(List<Alarm> current, List<Alarm> ended, int more, long missedEvents) {
    public static final AlarmsSnapshot NONE = new AlarmsSnapshot(List.of(), List.of(), 0, 0);

    /** Returns the total number of active alarms. */
    public int activeCount() {
        return current.size() + more;
    }
}
