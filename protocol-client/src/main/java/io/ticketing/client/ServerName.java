package io.ticketing.client;

import io.netty.channel.Channel;
import io.ticketing.net.RoutedDialer;
import io.ticketing.protocol.HostPort;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

/**
 * Formats the server's address for messages as the user wrote it, where Java would print {@code host/127.0.0.1:5225}.
 */
final class ServerName {
    private ServerName() {}

    static String of(Channel channel) {
        return RoutedDialer.serverOf(channel).map(HostPort::toString).orElseGet(() -> of(channel.remoteAddress()));
    }

    private static String of(SocketAddress address) {
        return address instanceof InetSocketAddress server
                ? new HostPort(server.getHostString(), server.getPort()).toString()
                : String.valueOf(address);
    }
}
