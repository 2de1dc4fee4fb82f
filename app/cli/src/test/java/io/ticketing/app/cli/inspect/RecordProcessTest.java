package io.ticketing.app.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.testing.TicketingProcess;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.observer.Signal;
import io.ticketing.recording.SignalEntry;
import io.ticketing.server.TicketingServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("clusters")
class RecordProcessTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void aRecordingStoppedBySigtermContainsItsLastEvents() throws Exception {
        Path file = folder.resolve("a.rec");
        try (TicketingServer server = Servers.start()) {
            String client = server.addresses().getFirst().address().toString();
            String observer = server.observerAddress().orElseThrow().toString();
            Process process = TicketingProcess.of("record", "--server", client, "--observer", observer, file.toString())
                    .start();
            try (BufferedReader lines = process.errorReader()) {
                assertThat(lines.readLine()).isEqualTo("ticketing: recording " + observer + ".");
                process.toHandle().destroy();
                assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
                assertThat(process.exitValue()).isZero();
            } finally {
                process.destroyForcibly();
            }
        }

        assertThat(signals(file)).hasAtLeastOneElementOfType(Signal.Connected.class);
    }

    private static List<Signal> signals(Path file) throws IOException {
        List<SignalEntry> entries = new ArrayList<>();
        try (Recording recording = Recording.open(file)) {
            recording.forEach(entries::add);
        }
        return entries.stream().map(SignalEntry::signal).toList();
    }
}
