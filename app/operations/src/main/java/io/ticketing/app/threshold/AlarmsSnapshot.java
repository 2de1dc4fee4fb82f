package io.ticketing.app.threshold;

import java.util.List;

/**
 * The alarms at an instant. Immutable.
 *
 * @param current those that stand, in the order of their starts, a bounded number
 * @param ended those that ended, newest first, a bounded number
 * @param more how many more stand than there is room for
 * @param missedEvents how many events were not seen, and so not counted
 */
public record AlarmsSnapshot(List<Alarm> current, List<Alarm> ended, int more, long missedEvents) {
    /** None. */
    public static final AlarmsSnapshot NONE = new AlarmsSnapshot(List.of(), List.of(), 0, 0);

    /** How many stand. */
    public int standing() {
        return current.size() + more;
    }
}
