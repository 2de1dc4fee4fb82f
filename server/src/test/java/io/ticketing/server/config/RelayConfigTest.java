package io.ticketing.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RelayConfigTest {
    private static RelayConfig.Outcome read(Map<String, String> environment, String... observers) {
        List<HostPort> clientPorts = List.of(new HostPort("0.0.0.0", 6225), new HostPort("0.0.0.0", 6226));
        return RelayConfig.read(clientPorts, List.of(observers), environment, ServerFlags.NONE);
    }

    @Test
    void theObserverPortsAreOnLoopbackByDefault() {
        assertThat(((RelayConfig.Valid) read(Map.of())).config().observers())
                .containsExactly(new HostPort("127.0.0.1", 6325), new HostPort("127.0.0.1", 6326));
    }

    @Test
    void observerPortsForOtherMachinesNeedAToken() {
        assertThat(read(Map.of(), "0.0.0.0:6325,6326").toString()).contains("Without an observer token");
        assertThat(read(Map.of("TICKETING_OBSERVER_TOKEN", "a token of sixteen bytes"), "0.0.0.0:6325,6326"))
                .isInstanceOf(RelayConfig.Valid.class);
    }

    @Test
    void eachClientPortNeedsAnObserverPort() {
        assertThat(read(Map.of(), "6325").toString()).contains("one address for each");
    }
}
