package io.ticketing.app.system.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.file.WholeFile;
import io.ticketing.testing.ChildJvm;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "files are told apart by their inodes")
final class UnflushedWritesTest {
    @Test
    void unflushedWritesSurviveAKillButNotAPowerCut(@TempDir Path directory) throws Exception {
        Path data = Files.createDirectory(directory.resolve("data"));
        Process writer = ChildJvm.of(WritingProcess.class)
                .withOptions("-XX:+EnableDynamicAgentLoading")
                .process()
                .directory(data.toFile())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(writer.inputReader().readLine()).isEqualTo("open");
            UnflushedWrites.track(writer.pid(), data.toRealPath());
            writer.outputWriter().append('\n').flush();
            assertThat(writer.inputReader().readLine()).isEqualTo("written");
        } finally {
            writer.destroyForcibly().waitFor();
        }
        assertThat(data.resolve("log")).hasContent("flUSHed, appended");
        assertThat(data.resolve("moved")).hasContent("never flushed");

        assertThat(UnflushedWrites.lose(data)).isEqualTo(3);

        assertThat(data.resolve("log")).hasContent("flushed");
        assertThat(data.resolve("moved")).isEmptyFile();
        assertThat(data.resolve("whole")).hasContent("flushed, then moved");
    }

    static final class WritingProcess {
        private WritingProcess() {}

        public static void main(String[] arguments) throws IOException {
            try (FileChannel log =
                    FileChannel.open(Path.of("log"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                printAndWait("open");
                log.write(StandardCharsets.UTF_8.encode("flushed"));
                log.force(false);
                log.write(StandardCharsets.UTF_8.encode(", appended"));
                log.write(StandardCharsets.UTF_8.encode("USH"), 2);
                Files.move(Files.writeString(Path.of("new"), "never flushed"), Path.of("moved"));
                WholeFile.write(Path.of("whole"), "flushed, then moved");
                printAndWait("written");
            }
        }

        private static void printAndWait(String line) throws IOException {
            System.out.println(line);
            var _ = System.in.read();
        }
    }
}
