package io.ticketing.lock;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Collects the warnings about held locks that the test's thread logs, as it does with a {@link ManualScheduler}. */
final class LoggedWarnings implements AutoCloseable {
    private final Logger logger = (Logger) LoggerFactory.getLogger(HeldLock.class);
    private final Thread testThread = Thread.currentThread();
    private final ListAppender<ILoggingEvent> appender = new ListAppender<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (Thread.currentThread().equals(testThread) && event.getLevel().equals(Level.WARN)) {
                super.append(event);
            }
        }
    };

    LoggedWarnings() {
        appender.start();
        logger.addAppender(appender);
    }

    List<ILoggingEvent> events() {
        return List.copyOf(appender.list);
    }

    List<String> messages() {
        return events().stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    @Override
    public void close() {
        logger.detachAppender(appender);
    }
}
