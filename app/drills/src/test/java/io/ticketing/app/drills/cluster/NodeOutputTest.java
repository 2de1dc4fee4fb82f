package io.ticketing.app.drills.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;

class NodeOutputTest {
    private final NodeOutput output = new NodeOutput();

    @Test
    void anUnwritableLogIsTranslatedAroundTheSystemsMessage() {
        output.add("stopped: The log cannot be written: No space left on device."
                + " Check that the disk is healthy and has free space, then start the server again.");
        assertThat(output.summary().in(Locale.GERMAN))
                .startsWith("Das Log kann nicht geschrieben werden: No space left on device. Prüfen Sie");
    }

    @Test
    void anyOtherReasonIsQuoted() {
        output.add("stopped: Something else.");
        assertThat(output.summary().in(Locale.GERMAN)).isEqualTo("Something else.");
    }
}
