package io.ticketing.app.operations.platform.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import java.nio.charset.StandardCharsets;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;

/** Reconfigures logging at run time. */
public final class LogSetup {
    /** The name of the appender that writes to standard error. */
    public static final String STANDARD_ERROR = "err";

    private LogSetup() {}

    /** Sets up logging now. If two threads did that at once, SLF4J would print a warning about itself. */
    public static void start() {
        var _ = LoggerFactory.getILoggerFactory();
    }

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

    /** Returns the warning that lines were dropped, in the format of the log on standard error. */
    static byte[] droppedNotice(long lines) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                && root(context).getAppender(STANDARD_ERROR) instanceof OutputStreamAppender<ILoggingEvent> appender) {
            return droppedNotice(lines, context, appender.getEncoder());
        }
        return (droppedSentence(lines) + System.lineSeparator()).getBytes(StandardCharsets.US_ASCII);
    }

    /** Encodes the warning without logging it, because it belongs where the lines are missing, at every log level. */
    static byte[] droppedNotice(long lines, LoggerContext context, Encoder<ILoggingEvent> encoder) {
        Logger logger = context.getLogger(LogSetup.class);
        return encoder.encode(new LoggingEvent(Logger.FQCN, logger, Level.WARN, droppedSentence(lines), null, null));
    }

    private static String droppedSentence(long lines) {
        return (lines == 1 ? "1 line was" : lines + " lines were")
                + " dropped here, because the log was not read in time or could not be written.";
    }

    private static Logger root(ILoggerFactory factory) {
        return (Logger) factory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    }
}
