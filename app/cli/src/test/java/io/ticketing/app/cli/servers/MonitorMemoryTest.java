package io.ticketing.app.cli.servers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MonitorMemoryTest {
    @ParameterizedTest
    @CsvSource({
        // The Kubernetes manifests
        "2048, 30000, 1024, 544",
        // A container and a laptop with Java's default heap
        "1024, 30000, 256, 256",
        "16384, 3000, 4096, 2048",
        "16384, 500, 4096, 340"
    })
    void theMonitorGetsOnlyWhatTheServerCannotNeed(long total, long available, long serverHeap, long heap) {
        MonitorMemory memory = new MonitorMemory(total, available, serverHeap);

        assertThat(memory.shortage()).isEmpty();
        assertThat(memory.heap()).isEqualTo(heap);
    }

    @ParameterizedTest
    @CsvSource({"512, 30000, 128", "1536, 30000, 1024", "16384, 200, 4096"})
    void itStaysOffWhereMemoryIsShort(long total, long available, long serverHeap) {
        assertThat(new MonitorMemory(total, available, serverHeap).shortage().orElseThrow())
                .contains("stays off", "288 MiB", "TICKETING_MONITOR=off");
    }
}
