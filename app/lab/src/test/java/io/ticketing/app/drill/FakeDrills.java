package io.ticketing.app.drill;

import java.util.ArrayList;
import java.util.List;

/** Drills that go as a test lets them. Used by one thread at a time. */
public final class FakeDrills implements Drills {
    /** What was ordered. */
    public final List<DrillOrder> orders = new ArrayList<>();

    private DrillListener listener = new DrillListener() {
        @Override
        public void at(DrillMoment moment) {}

        @Override
        public void asks(int leaderSlot) {}

        @Override
        public void ended(DrillEnd end) {}
    };

    private int signs;
    private int stops;

    /** Nothing was ordered yet. */
    public FakeDrills() {}

    @Override
    public void start(DrillOrder order, DrillListener heard) {
        orders.add(order);
        listener = heard;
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
