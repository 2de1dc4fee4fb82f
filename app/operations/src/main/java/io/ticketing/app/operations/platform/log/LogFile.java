package io.ticketing.app.operations.platform.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.Duration;
import ch.qos.logback.core.util.FileSize;
import io.ticketing.file.UserFolders;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Manages the log file of the console and the command line. The file is rotated at one megabyte, and three older files
 * are kept.
 */
public final class LogFile {
    /** The name of the log file in the {@link #directory}. Older files have a number appended. */
    public static final String NAME = "ticketing.log";

    private static final String OURS = "io.ticketing";
    private static final String PATTERN = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} [%thread] %msg%n";
    private static final int KEPT = 3;

    private LogFile() {}

    /** Returns the log directory, or empty if the user has no home directory. */
    public static Optional<Path> directory() {
        return UserFolders.ofThisProcess().state().map(state -> state.resolve("log"));
    }

    /**
     * Starts writing this project's log messages of this level and above to the file as well. If the directory is not
     * writable, the program continues without a log file. A second call has no effect.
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
            var open = ours.getAppender(NAME);
            if (open != null) {
                ours.detachAppender(open);
                open.stop();
            }
        }
    }

    private static RollingFileAppender<ILoggingEvent> appender(LoggerContext context, Path folder) {
        RollingFileAppender<ILoggingEvent> appender = new RollingFileAppender<>();
        appender.setContext(context);
        appender.setName(NAME);
        appender.setFile(folder.resolve(NAME).toString());
        appender.setEncoder(encoder(context));
        appender.setTriggeringPolicy(sizeTrigger(context));
        appender.setRollingPolicy(numberedRollingPolicy(context, folder, appender));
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

    private static SizeBasedTriggeringPolicy<ILoggingEvent> sizeTrigger(LoggerContext context) {
        SizeBasedTriggeringPolicy<ILoggingEvent> policy = new SizeBasedTriggeringPolicy<>();
        policy.setContext(context);
        policy.setMaxFileSize(FileSize.valueOf("1MB"));
        policy.setCheckIncrement(Duration.buildByMilliseconds(0));
        policy.start();
        return policy;
    }

    private static FixedWindowRollingPolicy numberedRollingPolicy(
            LoggerContext context, Path folder, RollingFileAppender<ILoggingEvent> appender) {
        FixedWindowRollingPolicy policy = new FixedWindowRollingPolicy();
        policy.setContext(context);
        policy.setParent(appender);
        policy.setFileNamePattern(folder.resolve(NAME + ".%i").toString());
        policy.setMinIndex(1);
        policy.setMaxIndex(KEPT);
        policy.start();
        return policy;
    }
}
