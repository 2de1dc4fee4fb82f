package io.ticketing.app.replay;

import io.ticketing.app.insight.Look;
import io.ticketing.app.threshold.Threshold;
import java.util.List;
import java.util.function.UnaryOperator;

/** What views want to know, whatever moment they are shown. Safe for any thread. */
final class Questions {
    private volatile Look look = Look.FIRST;
    private volatile List<Threshold> thresholds = List.of();

    Look look() {
        return look;
    }

    synchronized void look(UnaryOperator<Look> change) {
        look = change.apply(look);
    }

    List<Threshold> thresholds() {
        return thresholds;
    }

    void watch(List<Threshold> next) {
        thresholds = List.copyOf(next);
    }
}
