package io.ticketing.app.diagnosis;

import java.util.Locale;

/** How urgent a finding is, the most urgent first. */
public enum Severity {
    /** A key had two holders, or nothing is served. */
    CRITICAL,
    /** Clients lose time or requests now, or soon will. */
    WARNING,
    /** It is worth knowing, and needs no action now. */
    NOTICE;

    /** Returns the name that scripts match on, such as {@code warning}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether this is as urgent as the other, or more so. */
    public boolean isAtLeast(Severity other) {
        return compareTo(other) <= 0;
    }
}
