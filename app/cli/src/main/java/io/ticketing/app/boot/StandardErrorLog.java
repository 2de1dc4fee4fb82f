package io.ticketing.app.boot;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.ticketing.app.cli.base.terminal.StandardStreams;
import io.ticketing.app.operations.platform.log.LogSetup;

/**
 * Configures the initial logging: warnings and errors go to standard error. Logback loads this class as a service,
 * because parsing an XML configuration would slow down every command. A file given with
 * {@code -Dlogback.configurationFile} overrides it.
 */
public final class StandardErrorLog extends ContextAwareBase implements Configurator {
    private static final String PATTERN = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %msg%n%ex{short}";

    @Override
    public ExecutionStatus configure(LoggerContext loggers) {
        if (System.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY) != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        Logger root = loggers.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.WARN);
        root.addAppender(appender(loggers));
        // Ratis logs endless warnings while a node is down. The server logs the important events itself.
        loggers.getLogger("org.apache.ratis").setLevel(Level.OFF);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static ConsoleAppender<ILoggingEvent> appender(LoggerContext loggers) {
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(loggers);
        appender.setName(LogSetup.STANDARD_ERROR);
        appender.setTarget("System.err");
        appender.setEncoder(encoder(loggers));
        appender.start();
        return appender;
    }

    private static LayoutWrappingEncoder<ILoggingEvent> encoder(LoggerContext loggers) {
        PatternLayout layout = new LazyLayout();
        layout.setContext(loggers);
        layout.setPattern(PATTERN);
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(loggers);
        encoder.setCharset(StandardStreams.errorCharset());
        encoder.setLayout(layout);
        encoder.start();
        return encoder;
    }

    /**
     * Parses its pattern and loads the time zones only when the first line is logged, because most commands log
     * nothing.
     */
    private static final class LazyLayout extends PatternLayout {
        @Override
        public synchronized String doLayout(ILoggingEvent event) {
            if (!isStarted()) {
                start();
            }
            return super.doLayout(event);
        }
    }
}
