package io.ticketing.app.threshold;

import java.util.List;

/** What views see of alarms. Safe for any thread; returns at once. */
public interface Alarms {
    /** The alarms as last judged; the same object until they are judged again. */
    AlarmsSnapshot newest();

    /** Holds these thresholds against what happens from now on; of those that were watched before the alarms go on. */
    void watch(List<Threshold> thresholds);
}
