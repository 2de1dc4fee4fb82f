package io.ticketing.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BlockingDialerTest {
    private static final List<InetAddress> THREE = Stream.of("127.0.0.1", "::1", "127.0.0.3")
            .map(InetAddress::ofLiteral)
            .toList();

    @Test
    void silentAddressesLeaveTheLastItsShareOfTheTime() throws Exception {
        List<Integer> timeouts = new ArrayList<>();

        InetSocketAddress reached = BlockingDialer.connect(THREE, 7, Duration.ofSeconds(3), (address, millis) -> {
            timeouts.add(millis);
            if (timeouts.size() < 3) {
                throw new SocketTimeoutException();
            }
            return address;
        });

        assertThat(reached).isEqualTo(new InetSocketAddress(THREE.getLast(), 7));
        assertThat(timeouts).containsExactly(1_000, 1_000, 1_000);
    }

    @Test
    void whenAllFailTheRefusalIsReported() {
        assertThatThrownBy(() -> BlockingDialer.connect(THREE, 7, Duration.ofSeconds(3), (address, _) -> {
                    throw address.getAddress().equals(THREE.get(1))
                            ? new ConnectException()
                            : new SocketTimeoutException();
                }))
                .isInstanceOf(ConnectException.class);
    }
}
