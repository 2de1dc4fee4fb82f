package io.ticketing.app.drill;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Drills that go as a test lets them. Used by one thread at a time. */
public final class FakeDrills implements Drills {
    /** What was ordered. */
    public final List<DrillOrder> orders = new ArrayList<>();

    private DrillListener listener = new DrillListener() {
        @Override
        public void at(DrillMoment moment) {}

        @Override
        public void asks(Optional<DrillStep> step) {}

        @Override
        public void ended(DrillEnd end) {}
    };

    /** Without a cluster at first. */
    public final FakeLab lab = new FakeLab();

    private final DrillResults results = new DrillResults();
    private int signs;
    private int stops;

    /** Nothing was ordered yet. */
    public FakeDrills() {}

    @Override
    public void start(DrillOrder order, DrillListener heard) {
        orders.add(order);
        listener = heard;
    }

    @Override
    public Lab lab() {
        return lab;
    }

    @Override
    public DrillResults results() {
        return results;
    }

    /** Who listens to the drill that was ordered last. */
    public DrillListener listener() {
        return listener;
    }

    /** How often it was signed. */
    public int signs() {
        return signs;
    }

    /** How often it was stopped. */
    public int stops() {
        return stops;
    }

    @Override
    public void sign() {
        signs++;
    }

    @Override
    public void stop() {
        stops++;
    }

    @Override
    public void close() {}
}
