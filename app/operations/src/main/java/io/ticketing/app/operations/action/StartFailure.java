package io.ticketing.app.operations.action;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports that an embedded server failed to start. The server's own message is not shown, because it is in English and
 * names flags that the user cannot set here.
 */
public final class StartFailure {
    private static final Logger LOG = LoggerFactory.getLogger(StartFailure.class);

    private StartFailure() {}

    /** Logs the server's message and returns a translatable error message for the user. */
    public static Problem on(String host, String sentence) {
        LOG.warn("{}", sentence);
        return AppProblem.of("server.unstarted", host);
    }
}
