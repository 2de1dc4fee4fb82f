package io.ticketing.app.operations.analysis.findings;

import java.util.Locale;

/** The urgency of a finding. The most urgent level comes first. */
public enum Severity {
    /** A key had two holders, or the service cannot serve requests. */
    CRITICAL,
    /** Clients are losing time or being refused, or soon will be. */
    WARNING,
    /** The problem is worth knowing about but needs no action now. */
    NOTICE;

    /** Returns the name that scripts match on, such as {@code warning}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether this level is at least as urgent as the other level. */
    public boolean isAtLeast(Severity other) {
        return compareTo(other) <= 0;
    }
}
