package io.ticketing.app.drill;

import java.io.IOException;

/** Leadership of a cluster that is not ours is handed over, once somebody says yes to it. */
public final class ConfirmedTransfer implements FaultInjector {
    private final Question question;
    private final LocalFaults.Transfer transfer;

    /** Asks somebody. */
    @FunctionalInterface
    public interface Question {
        /** Whether leadership may be taken from the node at this slot. */
        boolean mayTransferFrom(int leaderSlot) throws IOException, InterruptedException;
    }

    /** Somebody said no. */
    public static final class Declined extends IOException {
        private static final long serialVersionUID = 1L;

        Declined() {
            super("Nothing was handed over.");
        }
    }

    /** Asks this, and then does this. */
    public ConfirmedTransfer(Question question, LocalFaults.Transfer transfer) {
        this.question = question;
        this.transfer = transfer;
    }

    @Override
    public Injection inject(Fault fault, int leaderSlot) throws IOException, InterruptedException {
        if (!question.mayTransferFrom(leaderSlot)) {
            throw new Declined();
        }
        return new Injection(Fault.TRANSFER, leaderSlot, transfer.from(leaderSlot));
    }
}
