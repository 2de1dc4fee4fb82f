package io.ticketing.server.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.ticketing.net.PeerProbes;
import io.ticketing.protocol.HostPort;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PortsTest {
    private final CompletableFuture<Channel> accepted = new CompletableFuture<>();

    @Test
    void aClientWhoseMachineVanishedIsNoticedWithinAMinuteAndLosesItsPlace() throws Exception {
        assumeFalse(
                PeerProbes.times().isEmpty(), "This system does not let a program say when it asks for the other end.");
        Ports ports = new Ports("test");
        HostPort port = ports.open(new HostPort("127.0.0.1", 0), "port", "--port", accepted::complete);
        try (Socket _ = new Socket(port.host(), port.port())) {
            Channel channel = accepted.get(1, TimeUnit.MINUTES);
            assertThat(channel.config().getOption(ChannelOption.SO_KEEPALIVE)).isTrue();
            assertThat(PeerProbes.times())
                    .isNotEmpty()
                    .allSatisfy((option, value) ->
                            assertThat(channel.config().getOption(option)).isEqualTo(value));
        } finally {
            ports.close();
        }
    }

    @Test
    void aConnectionToAHeldPortWaitsUntilItIsAdmitted() throws Exception {
        try (Ports ports = new Ports("test")) {
            ports.hold();
            HostPort port = ports.open(new HostPort("127.0.0.1", 0), "port", "--port", accepted::complete);
            try (Socket _ = new Socket(port.host(), port.port())) {
                // The thread looks at its sockets before it runs a timer.
                for (int turn = 0; turn < 3; turn++) {
                    ports.thread().schedule(() -> {}, 1, TimeUnit.MILLISECONDS).sync();
                }
                assertThat(accepted).isNotDone();

                ports.admit();

                assertThat(accepted.get(1, TimeUnit.MINUTES).isActive()).isTrue();
            }
        }
    }
}
