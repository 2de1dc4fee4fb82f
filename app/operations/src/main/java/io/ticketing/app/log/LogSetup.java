package io.ticketing.app.log;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;

/** Changes the log while the program runs. */
public final class LogSetup {
    /** The name of the appender that writes there. */
    public static final String STANDARD_ERROR = "err";

    private LogSetup() {}

    /** From now on what goes to standard error is JSON. */
    public static void writeJson() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                && root(context).getAppender(STANDARD_ERROR) instanceof OutputStreamAppender<ILoggingEvent> appender) {
            JsonLines lines = new JsonLines();
            lines.setContext(context);
            lines.start();
            appender.setEncoder(lines);
        }
    }

    private static Logger root(ILoggerFactory factory) {
        return (Logger) factory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    }
}
