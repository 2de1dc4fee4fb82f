package io.ticketing.app.operations.platform.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import io.ticketing.file.UserFolders;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Manages the log file of the console and the command line. The file is rotated at one megabyte, and three older files
 * are kept. A thread that logs never waits for the disk.
 */
public final class LogFile {
    /** The name of the log file in the {@link #directory}. Older files have a number appended. */
    public static final String NAME = "ticketing.log";

    private static final String OURS = "io.ticketing";
    private static final String PATTERN = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} [%thread] %msg%n";

    private LogFile() {}

    /** Returns the log directory, or empty if the user has no home directory. */
    public static Optional<Path> directory() {
        return UserFolders.ofThisProcess().state().map(state -> state.resolve("log"));
    }

    /**
     * Starts writing this project's log messages of this level and above to the file as well. While the directory is not
     * writable, the lines are dropped. A second call has no effect.
     */
    public static void open(Path folder, Level level) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            Logger ours = context.getLogger(OURS);
            if (ours.getAppender(NAME) == null) {
                limitStandardErrorToWarnings(context);
                ours.addAppender(appender(context, folder));
                ours.setLevel(level);
            }
        }
    }

    /**
     * Limits standard error to warnings, so that lowering the level for the file does not add output to the terminal.
     */
    private static void limitStandardErrorToWarnings(LoggerContext context) {
        ThresholdFilter warnings = new ThresholdFilter();
        warnings.setLevel(Level.WARN.toString());
        warnings.start();
        var standardError = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).getAppender(LogSetup.STANDARD_ERROR);
        if (standardError != null) {
            standardError.addFilter(warnings);
        }
    }

    /** Flushes and closes the log file. */
    public static void close() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            Logger ours = context.getLogger(OURS);
            if (ours.getAppender(NAME) instanceof OutputStreamAppender<ILoggingEvent> open
                    && open.getOutputStream() instanceof QueuedOutput queue) {
                ours.detachAppender(open);
                open.stop();
                queue.awaitWritten(ProcessOutput.EXIT_WAIT);
                ProcessOutput.remove(queue);
            }
        }
    }

    private static OutputStreamAppender<ILoggingEvent> appender(LoggerContext context, Path folder) {
        PatternLayoutEncoder encoder = encoder(context);
        QueuedOutput queue = new QueuedOutput(
                "ticketing-log-file",
                new RotatingFile(folder, NAME),
                lines -> LogSetup.droppedNotice(lines, context, encoder));
        ProcessOutput.add(queue);
        OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
        appender.setContext(context);
        appender.setName(NAME);
        appender.setEncoder(encoder);
        appender.setOutputStream(queue);
        appender.start();
        return appender;
    }

    private static PatternLayoutEncoder encoder(LoggerContext context) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern(PATTERN);
        encoder.start();
        return encoder;
    }
}
