package io.ticketing.app.operations.analysis.findings.checks;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.platform.log.Gate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("The level of a logger is global.")
class MissingFindingTest {
    @Test
    void theDebugLogNamesTheConditionThatStoppedACheck() {
        Logger logger = (Logger) LoggerFactory.getLogger(Gate.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        logger.setAdditive(false);
        logger.setLevel(Level.DEBUG);
        try {
            Scene scene = new Scene();
            scene.declareHold("invoice:*", 4);
            scene.client().repeat("invoice:1", 3, 0.01);
            scene.clients(5).forEach(client -> client.repeat("invoice:1", 0.05, 0.01));
            scene.run(40);
            scene.findings().assertSeverity(FindingKind.SLOW_CLIENT, null);
        } finally {
            logger.setLevel(null);
            logger.setAdditive(true);
            logger.detachAppender(lines);
        }

        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .contains("No slow client for invoice:1, because such holds are declared to be normal.");
    }
}
