package io.ticketing.app.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.testing.ChildJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Tag("clusters")
class StandardErrorLogTest {
    /** Logs in a separate process, because the tests use a different logging configuration. */
    static final class Logging {
        private Logging() {}

        public static void main(String[] arguments) {
            LoggerFactory.getLogger("io.ticketing").info("detail");
            LoggerFactory.getLogger("org.apache.ratis.server").error("noise");
            LoggerFactory.getLogger("io.ticketing").warn("Tür", new IOException("why"));
        }
    }

    private static List<String> standardErrorWith(String option) throws Exception {
        Process process = ChildJvm.of(Logging.class)
                .withOptions(option)
                .process()
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        List<String> lines = process.errorReader(StandardCharsets.ISO_8859_1).readAllLines();
        assertThat(process.waitFor()).isZero();
        return lines.stream().filter(line -> !line.contains("Picked up ")).toList();
    }

    @Test
    void onlyWarningsAreWrittenWithTimeAndCauseInTheTerminalsEncoding() throws Exception {
        assertThat(standardErrorWith("-Dstderr.encoding=ISO-8859-1"))
                .satisfiesExactly(
                        line -> assertThat(line).matches("[\\d-]{10}T[\\d:.]{12}\\S+ WARN  Tür"),
                        line -> assertThat(line).isEqualTo("java.io.IOException: why"),
                        line -> assertThat(line).contains("Logging.main"));
    }

    @Test
    void aLogbackConfigurationFileReplacesTheDefaults(@TempDir Path folder) throws Exception {
        Path silent =
                Files.writeString(folder.resolve("log.xml"), "<configuration><root level='OFF'/></configuration>");

        assertThat(standardErrorWith("-Dlogback.configurationFile=" + silent)).isEmpty();
    }
}
