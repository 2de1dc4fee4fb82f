package io.ticketing.app.operations.analysis.alarms;

import java.util.List;

/** Gives views access to alarms. The methods are thread-safe and return at once. */
public interface AlarmSource {
    /** Returns the alarms of the latest evaluation. The same instance is returned until the next evaluation. */
    AlarmsSnapshot newest();

    /** Replaces the watched thresholds. The alarms of thresholds that were already watched continue. */
    void watch(List<Threshold> thresholds);
}
