package io.ticketing.app.sandbox;

import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Why a server in this process did not start. The server's own sentence is English, and names flags that nobody can give here. */
final class StartFailure {
    private static final Logger LOG = LoggerFactory.getLogger(StartFailure.class);

    private StartFailure() {}

    /** Logs the server's sentence. */
    static Problem on(String host, String sentence) {
        LOG.warn("{}", sentence);
        return AppProblem.of("server.unstarted", host);
    }
}
