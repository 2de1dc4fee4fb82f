package io.ticketing.app.drill;

import java.io.IOException;

/** Does to nodes what a drill asks for. */
public interface FaultInjector {
    /**
     * Does it, to the node at this slot, and says when it began. May wait, for somebody who does it by hand.
     *
     * @throws IOException with a sentence for people, if it cannot be done
     */
    Injection inject(Fault fault, int leaderSlot) throws IOException, InterruptedException;

    /** Lets a node that was paused or ended be there again. */
    default void repair() throws IOException, InterruptedException {}

    /** Waits for the operator. */
    @FunctionalInterface
    interface Operator {
        /** Returns at the moment at which it is done to the leader at this slot. */
        void await(int leaderSlot) throws InterruptedException;
    }

    /** Somebody else does something to the cluster, says when, and undoes it. */
    static FaultInjector byHand(Operator operator) {
        return (_, leaderSlot) -> {
            operator.await(leaderSlot);
            return new Injection(Fault.BY_HAND, leaderSlot, System.nanoTime());
        };
    }
}
