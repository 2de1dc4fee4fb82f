package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Ticket;

/** One grant, and what its holder really did with it. Times are seconds since the start of the run. */
final class Hold {
    final Instance holder;
    final Ticket ticket;

    /** When the holder released the key, or else when the lease ends. */
    double ended;

    /** When the holder hung, died or forgot the key. */
    double abandoned = Double.POSITIVE_INFINITY;

    Hold(Instance holder, Ticket ticket, double leaseEnds) {
        this.holder = holder;
        this.ticket = ticket;
        this.ended = leaseEnds;
    }

    boolean isNeededAt(double second) {
        return second < Math.min(ended, abandoned);
    }
}
