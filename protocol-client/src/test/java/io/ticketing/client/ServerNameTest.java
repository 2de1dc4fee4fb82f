package io.ticketing.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class ServerNameTest {
    private static final byte[] LOOPBACK = {127, 0, 0, 1};

    @Test
    void aServerIsNamedAsTheUserWroteIt() throws UnknownHostException {
        assertThat(nameOf(InetAddress.getByAddress("locks.example", LOOPBACK))).isEqualTo("locks.example:5225");
        assertThat(nameOf(InetAddress.getByAddress(LOOPBACK))).isEqualTo("127.0.0.1:5225");
    }

    private static String nameOf(InetAddress host) {
        return ServerName.of(new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(host, 5225);
            }
        });
    }
}
