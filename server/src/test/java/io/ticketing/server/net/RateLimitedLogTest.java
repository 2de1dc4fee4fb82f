package io.ticketing.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RateLimitedLogTest {
    private final AtomicLong nowNanos = new AtomicLong();
    private final Logger logger = new LoggerContext().getLogger("peers");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final RateLimitedLog log = new RateLimitedLog(logger, nowNanos::get);

    RateLimitedLogTest() {
        logger.setLevel(Level.INFO);
        logger.addAppender(lines);
        lines.start();
    }

    @Test
    void aFloodLeavesTenLinesASecondAndThenTheCountOfTheOthers() {
        for (int i = 0; i < 1_000; i++) {
            log.line("peer {}", i);
        }
        assertThat(texts()).hasSize(10).first().isEqualTo("peer 0");

        nowNanos.addAndGet(1_000_000_000L);
        log.line("peer {}", 1_000);

        assertThat(texts()).hasSize(12).endsWith("990 similar lines were suppressed", "peer 1000");
    }

    @Test
    void aLineNowAndThenIsNeverLeftOut() {
        for (int i = 0; i < 100; i++) {
            log.line("peer {}", i);
            nowNanos.addAndGet(200_000_000L);
        }

        assertThat(texts()).hasSize(100);
    }

    private List<String> texts() {
        return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
