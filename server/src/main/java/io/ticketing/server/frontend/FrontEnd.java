package io.ticketing.server.frontend;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelInitializer;
import io.ticketing.server.net.ServerTls;
import java.util.Optional;

/**
 * Initializes each new connection on a client port. It gives the connection a seat, and starts the handshake. It runs
 * on the lock table's thread.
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
        ClientSeat seat = new ClientSeat(context, channel);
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
        channel.pipeline().addLast(decoder, new HandshakeHandler(context, wire, handshake, decoder, seat));
    }
}
