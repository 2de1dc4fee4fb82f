package io.ticketing.server.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.config.Listener.Options;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.server.wire03.ServerWire03;
import io.ticketing.server.wire04.Identity;
import io.ticketing.server.wire04.ServerWire04;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class WarmUpTest {
    private static List<ServerWire> wires() {
        return List.of(new ServerWire03(Options.SPECIFICATION), new ServerWire04(Identity.node(0, new byte[32])));
    }

    @ParameterizedTest
    @MethodSource("wires")
    void acquiresBeforeAndAfterTheElectionAreGranted(ServerWire wire) {
        assertThat(new WarmUp().run(wire)).isEqualTo(21);
    }
}
