package io.ticketing.app.drill;

import java.io.IOException;

/** Somebody does something to a cluster that is not ours, and says when. */
public final class FaultsByHand implements FaultInjector {
    private final Sign sign;

    /** Waits for somebody. */
    @FunctionalInterface
    public interface Sign {
        /** Returns at the moment at which it is done; which node leads is told. */
        void await(int leaderSlot) throws IOException, InterruptedException;
    }

    /** Which is given by this sign. */
    public FaultsByHand(Sign sign) {
        this.sign = sign;
    }

    @Override
    public Injection inject(Fault fault, int leaderSlot) throws IOException, InterruptedException {
        sign.await(leaderSlot);
        return new Injection(Fault.BY_HAND, leaderSlot, System.nanoTime());
    }

    /** Nothing: what was done by hand is undone by hand. */
    @Override
    public void repair() {}
}
