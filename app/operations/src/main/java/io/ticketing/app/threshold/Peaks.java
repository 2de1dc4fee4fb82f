package io.ticketing.app.threshold;

import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.Map;

/** The highest figure of each key since the last look, of those that were too high: what comes and goes is seen too. */
final class Peaks {
    private final double limit;
    private final Map<Key, Double> highest = new HashMap<>();

    Peaks(double limit) {
        this.limit = limit;
    }

    void note(Key key, double figure) {
        if (figure > limit) {
            highest.merge(key, figure, Math::max);
        }
    }

    void reportAndForget(Gauge.Passed passed) {
        highest.forEach((key, figure) -> passed.report(new AlarmSubject.OfKey(key), figure));
        highest.clear();
    }
}
