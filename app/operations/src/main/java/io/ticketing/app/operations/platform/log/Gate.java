package io.ticketing.app.operations.platform.log;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs at debug level which condition stopped a conclusion, so that one can learn why a finding or an incident is missing.
 *
 * @param conclusion what is concluded if all conditions are met, such as "slowdown"
 * @param subject what the conclusion is about; it is turned into text only for a line that is logged
 */
public record Gate(String conclusion, Object subject) {
    private static final Logger LOG = LoggerFactory.getLogger(Gate.class);

    /** Returns whether a condition is met. If it is not, this logs the reason, which continues "because". */
    public boolean passes(boolean isMet, String reason) {
        if (!isMet && LOG.isDebugEnabled()) {
            // Clients choose the names of keys, and must not be able to forge a line.
            LOG.debug(
                    "No {} for {}, because {}.", conclusion, subject.toString().replaceAll("\\p{Cc}", "?"), reason);
        }
        return isMet;
    }
}
