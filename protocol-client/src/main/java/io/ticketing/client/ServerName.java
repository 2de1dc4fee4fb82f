package io.ticketing.client;

import io.netty.channel.Channel;
import io.ticketing.protocol.HostPort;
import java.net.InetSocketAddress;

/** The other end of a connection in a sentence: as the user wrote it, where Java would write {@code host/127.0.0.1:5225}. */
final class ServerName {
    /** Of a connection without an address. */
    static final String UNKNOWN = "The server";

    private ServerName() {}

    static String of(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress server
                ? new HostPort(server.getHostString(), server.getPort()).toString()
                : UNKNOWN;
    }
}
