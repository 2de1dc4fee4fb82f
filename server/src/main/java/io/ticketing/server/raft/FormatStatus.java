package io.ticketing.server.raft;

import io.ticketing.server.replica.LogFormat;

/**
 * What a node reports about the {@linkplain LogFormat format of the log}.
 *
 * @param used the format that its log has reached
 * @param readable the newest format that its release can read
 * @param isKept whether its operator has postponed an upgrade of the format
 */
record FormatStatus(int used, int readable, boolean isKept) {
    /** The status of a release that reports none. */
    static final FormatStatus UNREPORTED = new FormatStatus(LogFormat.FIRST, LogFormat.FIRST, false);

    boolean acceptsUpgrade() {
        return readable >= LogFormat.UPGRADED && !isKept;
    }
}
