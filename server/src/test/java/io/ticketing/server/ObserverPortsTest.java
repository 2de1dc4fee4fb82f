package io.ticketing.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.ClusterConfigs;
import io.ticketing.server.config.ClusterNode;
import io.ticketing.server.config.Listener;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ObserverPortsTest {
    /** Returns the ports that node 0 advertises, of three nodes with the client ports 6000 to 6002 on one host. */
    private static List<Integer> advertised(int boundClient, int boundObserver, int ofSecond, int ofThird) {
        List<ClusterNode> nodes = IntStream.range(6000, 6003)
                .mapToObj(port -> new ClusterNode(Map.of(WireVersion.V0_3, at(port)), at(port + 200), at(port + 100)))
                .toList();
        ObserverPorts ports = new ObserverPorts(
                ClusterConfigs.plain(0, nodes, Path.of("unused"), IdentityFingerprint.parse("ab".repeat(32))),
                slot -> slot == 1 ? ofSecond : ofThird);
        ports.opened(List.of(new Listener(WireVersion.V0_3, at(boundClient))), at(boundObserver));
        return ports.addresses().stream().map(HostPort::port).toList();
    }

    private static HostPort at(int port) {
        return new HostPort("db7", port);
    }

    @Test
    void onlyANodeThatHasReportedNoPortGetsTheDefault() {
        assertThat(advertised(6000, 7000, 7011, 0)).containsExactly(7000, 7011, 6102);
    }

    @Test
    void aNodeWhosePortsAreAllForwardedKeepsTheDefault() {
        assertThat(advertised(5225, 5325, 0, 0)).containsExactly(6100, 6101, 6102);
    }

    @Test
    void containersThatAllBindTheSamePortKeepTheDefaults() {
        assertThat(advertised(6000, 5325, 5325, 5325)).containsExactly(6100, 6101, 6102);
    }
}
