package io.ticketing.net;

import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import java.io.IOException;
import java.net.SocketOption;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import jdk.net.ExtendedSocketOptions;

/**
 * Configures TCP keep-alive probes for idle connections. A peer that lost its power or its network is then detected
 * after a minute instead of the default two hours. The probes also keep firewalls from dropping an idle connection.
 */
public final class PeerProbes {
    private static final Map<SocketOption<Integer>, Integer> TIMES = Map.of(
            ExtendedSocketOptions.TCP_KEEPIDLE, 30,
            ExtendedSocketOptions.TCP_KEEPINTERVAL, 10,
            ExtendedSocketOptions.TCP_KEEPCOUNT, 3);

    private PeerProbes() {}

    /**
     * Returns the timing options to set on a bootstrap together with {@link ChannelOption#SO_KEEPALIVE}. It omits
     * options that the operating system does not support.
     */
    public static Map<ChannelOption<Integer>, Integer> times() {
        Set<SocketOption<?>> known = known();
        return TIMES.entrySet().stream()
                .filter(time -> known.contains(time.getKey()))
                .collect(Collectors.toUnmodifiableMap(time -> NioChannelOption.of(time.getKey()), Map.Entry::getValue));
    }

    private static Set<SocketOption<?>> known() {
        try (SocketChannel any = SocketChannel.open()) {
            return any.supportedOptions();
        } catch (IOException noMoreSockets) {
            return Set.of();
        }
    }
}
