package io.ticketing.app.operations.platform.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class JsonLogEncoderTest {
    private static String line(String message, @Nullable Throwable error) {
        JsonLogEncoder encoder = new JsonLogEncoder();
        encoder.start();
        Logger logger = (Logger) LoggerFactory.getLogger("some.Logger");
        return new String(
                encoder.encode(new LoggingEvent("", logger, Level.WARN, message, error, null)), StandardCharsets.UTF_8);
    }

    @Test
    void aMessageWithQuotesAndLineBreaksStaysOneLine() {
        String line = line("key \"a\tb\"\nsecond line é", null);
        assertThat(line).endsWith("}\n").hasLineCount(1);
        JsonNode node = new ObjectMapper().readTree(line);
        assertThat(node.get("message").asString()).isEqualTo("key \"a\tb\"\nsecond line é");
        assertThat(node.get("level").asString()).isEqualTo("WARN");
        assertThat(node.get("logger").asString()).isEqualTo("some.Logger");
        assertThat(node.get("time").asString()).endsWith("Z");
        assertThat(node.has("error")).isFalse();
    }

    @Test
    void anErrorComesWithItsStackTrace() {
        JsonNode node = new ObjectMapper().readTree(line("it broke", new IllegalStateException("why")));
        assertThat(node.get("error").asString())
                .contains("IllegalStateException: why", "at io.ticketing.app.operations.platform.log");
    }
}
