package io.ticketing.server.frontend;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelInitializer;
import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.server.net.Ports;
import io.ticketing.server.net.ServerTls;
import java.util.Optional;

/**
 * Initializes each new connection on a client port. It closes the connection if the connection limit is reached, and
 * otherwise starts the handshake. It runs on the lock table's thread.
 */
@Sharable
public final class FrontEnd extends ChannelInitializer<Channel> {
    private final FrontEndContext context;
    private final ServerWire wire;
    private final Optional<ServerTls> tls;

    /** Creates an initializer that any number of client ports with this wire protocol can share. */
    public FrontEnd(FrontEndContext context, ServerWire wire, Optional<ServerTls> tls) {
        this.context = context;
        this.wire = wire;
        this.tls = tls;
    }

    @Override
    protected void initChannel(Channel channel) {
        if (context.counters().openCount() >= context.limits().connections()) {
            turnAway(channel);
            return;
        }
        context.counters().accepted();
        channel.closeFuture().addListener(_ -> context.counters().closed());
        context.channels().add(channel);
        // After a failed write, Netty then shuts down only the output, and the client's last releases are still read.
        channel.config().setAutoClose(false);
        ServerHandshake handshake = wire.handshake(context.random());
        ChannelHandler decoder = handshake.decoder();
        tls.ifPresent(secure -> {
            secure.secure(channel);
            channel.pipeline().addFirst(new TlsRecords());
        });
        channel.pipeline().addLast(decoder, new HandshakeHandler(context, wire, handshake, decoder));
    }

    private void turnAway(Channel channel) {
        context.countRefusal(channel, ConnectionRefusal.CONNECTION_REFUSAL_LIMIT);
        context.log()
                .line(
                        "{}: connection closed because the limit of {} connections is reached; to allow more, raise"
                                + " limits.connections and \"ulimit -n\"",
                        Ports.remoteOf(channel),
                        context.limits().connections());
        var _ = channel.close();
    }
}
