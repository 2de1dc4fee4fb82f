package io.ticketing.app.operations.platform.log;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;

/** Reconfigures logging at run time. */
public final class LogSetup {
    /** The name of the appender that writes to standard error. */
    public static final String STANDARD_ERROR = "err";

    private LogSetup() {}

    /** Switches the log on standard error to JSON. */
    public static void writeJson() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                && root(context).getAppender(STANDARD_ERROR) instanceof OutputStreamAppender<ILoggingEvent> appender) {
            JsonLogEncoder encoder = new JsonLogEncoder();
            encoder.setContext(context);
            encoder.start();
            appender.setEncoder(encoder);
        }
    }

    private static Logger root(ILoggerFactory factory) {
        return (Logger) factory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    }
}
