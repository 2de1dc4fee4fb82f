package io.ticketing.app.drills.cluster.network;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.util.function.Consumer;

/**
 * Connects an accepted connection to its target as soon as the link is open in both directions. Use it only on the
 * event loop of the accepted channel.
 */
final class UpstreamConnector {
    private final Channel accepted;
    private final ProxiedLink link;
    private final Consumer<Channel> made;
    private final Runnable wake = this::wake;
    private boolean hasBegun;

    /**
     * Creates a connector.
     *
     * @param made receives the channel to the target just before forwarding starts
     */
    UpstreamConnector(Channel accepted, ProxiedLink link, Consumer<Channel> made) {
        this.accepted = accepted;
        this.link = link;
        this.made = made;
    }

    void begin() {
        link.toTarget().onChange(wake);
        link.fromTarget().onChange(wake);
        accepted.closeFuture().addListener(_ -> forget());
        tryConnect();
    }

    private void wake() {
        accepted.eventLoop().execute(this::tryConnect);
    }

    private void tryConnect() {
        if (hasBegun || !link.isOpen() || !accepted.isActive()) {
            return;
        }
        hasBegun = true;
        forget();
        new Bootstrap()
                .group(accepted.eventLoop())
                .channel(NioSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(link.target().host(), link.target().port())
                .addListener((ChannelFuture dialled) -> {
                    if (dialled.isSuccess()) {
                        join(dialled.channel());
                    } else {
                        var _ = accepted.close();
                    }
                });
    }

    private void join(Channel target) {
        accepted.pipeline().addLast(new Pipe(link.toTarget(), target));
        target.pipeline().addLast(new Pipe(link.fromTarget(), accepted));
        made.accept(target);
        accepted.read();
        target.read();
    }

    private void forget() {
        link.toTarget().forget(wake);
        link.fromTarget().forget(wake);
    }
}
