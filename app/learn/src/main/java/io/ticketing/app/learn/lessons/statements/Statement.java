package io.ticketing.app.learn.lessons.statements;

import io.ticketing.protocol.MatrixRow;
import java.util.Optional;
import java.util.stream.Stream;

/** What {@code docs/matrix.md} says: its rules, followed by the remarks below its tables. */
public enum Statement {
    A1("a1-new-key"),
    A2("a2-expired-key"),
    A3("a3-held-key-without-wait"),
    A4("a4-granted-by-release"),
    A5("a5-full-queue"),
    R1("r1-hand-over"),
    R2("r2-release-without-waiters"),
    R3("r3-other-token"),
    R4("r4-unknown-key"),
    EXPIRY("a4-granted-by-expiry"),
    DISCONNECT("rule-disconnect"),
    FIRST_WAITER("rule-fifo-on-release"),
    SAME_OWNER("rule-same-owner"),
    LATE_RELEASE("rule-lazy-release"),
    OUT_OF_ORDER("rule-replies-out-of-order"),
    UNFAIR_EXPIRY("rule-no-fifo-on-expiry"),
    CONSENSUS("rule-cluster-expire");

    private final String scenario;

    Statement(String scenario) {
        this.scenario = scenario;
    }

    public static Statement of(MatrixRow row) {
        return valueOf(row.name());
    }

    /** Returns the statement's row, or empty if it is a remark. */
    public Optional<MatrixRow> rule() {
        return Stream.of(MatrixRow.values()).filter(row -> of(row) == this).findFirst();
    }

    /** Returns whether the statement needs an expired key, which a single server's sweep may remove first. */
    public boolean racesTheSweep() {
        return this == A2 || this == LATE_RELEASE;
    }

    /** Returns the name of the bundled scenario that shows the statement if {@link MovePlanner} finds no moves for it. */
    public String scenario() {
        return scenario;
    }
}
