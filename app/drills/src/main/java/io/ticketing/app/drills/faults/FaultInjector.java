package io.ticketing.app.drills.faults;

import java.io.IOException;

/** Injects the faults of a drill into nodes. */
public interface FaultInjector {
    /**
     * Injects the fault while the node at this slot leads, and returns when and where it began. It may block until an operator
     * has acted.
     *
     * @throws IOException with a message for the user, if the fault cannot be injected
     */
    Injection inject(PlacedFault fault, int leaderSlot) throws IOException, InterruptedException;

    /** Undoes the fault, for example by resuming or restarting the node. */
    default void repair() throws IOException, InterruptedException {}

    /** Waits for the operator. */
    @FunctionalInterface
    interface Operator {
        /** Blocks until the operator causes the fault on the leader at this slot. */
        void await(int leaderSlot) throws InterruptedException;
    }

    /**
     * Returns an injector that only waits until the operator reports a manual fault. The operator also has to undo the
     * fault.
     */
    static FaultInjector byHand(Operator operator) {
        return (_, leaderSlot) -> {
            operator.await(leaderSlot);
            return new Injection(Fault.BY_HAND, leaderSlot, System.nanoTime());
        };
    }
}
