package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;

/** The ways in which an acquire can be refused. */
public enum RefusalKind {
    /** The B reply: a server limit has been reached. */
    BUSY("busy-rate"),
    /** The T reply: the wait timed out, or the request did not want to wait. */
    TIMED_OUT("timeout-rate");

    private final String text;

    RefusalKind(String text) {
        this.text = text;
    }

    String text() {
        return text;
    }

    long countIn(Tally sums) {
        return this == BUSY ? sums.get(Item.BUSY) : sums.get(Item.TIMEOUTS) + sums.get(Item.REFUSED_TRIES);
    }
}
