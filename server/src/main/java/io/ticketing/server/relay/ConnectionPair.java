package io.ticketing.server.relay;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.Future;
import io.ticketing.net.TcpDialer;
import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.net.ClientStage;
import io.ticketing.server.net.LingeringClose;
import io.ticketing.server.net.Ports;
import io.ticketing.server.net.Seats;
import io.ticketing.server.net.ServerTls;
import io.ticketing.tls.TlsFailure;
import io.ticketing.tls.TlsSetup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection and the relay's connection to the server for it. Each side is read only while the other side
 * accepts data, and the end of one side's input ends the other side's output. Use it only on the relay's thread.
 */
final class ConnectionPair implements Seats.Occupant {
    /** After this time the client's connection is reset, so that the client can try another node. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** How long a client may keep its connection after the server has closed its side. */
    private static final long LAST_READ_SECONDS = 60;

    private final RelayContext context;
    private final int route;
    private final HostPort serverAddress;
    private final Channel client;
    private final Runnable onClosed;
    private final ClientOutput output;
    private final Conversation conversation;
    private @Nullable Future<?> dialling;
    private @Nullable Channel server;
    private boolean hasClientEnded;
    private boolean hasServerEnded;
    private int endedOutputs;
    private boolean isCut;
    private boolean isStopping;

    /** Creates the pair without connecting, and takes a seat, which may displace another pair. It runs {@code onClosed} when the client's connection is closed. */
    ConnectionPair(RelayContext context, long id, int route, Channel client, Runnable onClosed) {
        this.context = context;
        this.route = route;
        this.serverAddress = context.nodes().route(route).server();
        this.client = client;
        this.onClosed = onClosed;
        this.output = new ClientOutput(client, this::readServerIfPossible);
        InetSocketAddress local = (InetSocketAddress) client.localAddress();
        HostPort relay = new HostPort(local.getAddress().getHostAddress(), local.getPort());
        Seats.Seat seat = context.seats().take(client, this);
        this.conversation = new Conversation(
                context,
                id,
                route,
                Ports.remoteOf(client),
                relay,
                output,
                new OwnReplies(client.eventLoop(), output),
                seat::progressed);
    }

    @Override
    public ClientStage kind() {
        return conversation.stage();
    }

    @Override
    public boolean isIdle() {
        return kind() == ClientStage.IDLE;
    }

    @Override
    public void dismiss() {
        HostPort remote = Ports.remoteOf(client);
        context.log().line("{}: connection closed because the relay's limit on connections is reached", remote);
        context.reportRefusal(route, remote, ConnectionRefusal.CONNECTION_REFUSAL_LIMIT);
        if (kind() == ClientStage.HANDSHAKE) {
            abort();
        } else {
            stop();
        }
    }

    @Override
    public void abort() {
        if (dialling != null) {
            dialling.cancel(false);
        }
        closeBoth();
    }

    /** Connects to the server. The client gets no byte before that, not even of a TLS handshake. */
    void connect(TcpDialer dialer, Runnable onUnreachable, Optional<ServerTls> clientSideTls, TlsSetup serverSideTls) {
        client.config().setAutoRead(false).setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        client.pipeline().addLast(new ClientSide());
        dialling = dialer.dial(
                        client.eventLoop(),
                        serverAddress,
                        0,
                        CONNECT_TIMEOUT,
                        new ServerSide(clientSideTls, serverSideTls))
                .addListener(dialed -> {
                    if (!dialed.isSuccess() && !dialed.isCancelled()) {
                        refuse(dialed.cause());
                        onUnreachable.run();
                    }
                });
    }

    /** Resets the client's connection, which is the nearest thing to refusing a connection that is already accepted. */
    private void refuse(Throwable cause) {
        context.listener()
                .unreachable(
                        context.nodes().route(route).node(), context.nanoTime().getAsLong());
        if (context.nodes().unreachable(route)) {
            context.log()
                    .line(
                            "cannot connect to {}, so its clients are disconnected: {}",
                            serverAddress,
                            String.valueOf(cause.getMessage()));
        }
        if (client.isOpen()) {
            client.config().setOption(ChannelOption.SO_LINGER, 0);
            var _ = client.close();
        }
    }

    /** Closes both sides after the bytes that were already written. Delayed replies are lost. */
    void cut() {
        if (isCut) {
            return;
        }
        isCut = true;
        output.discardHeld();
        conversation.end();
        closeGently(client);
        closeGently(server);
    }

    /**
     * Passes on no more requests, and closes when the server has sent its last replies. The server counts a grant as
     * delivered once it has reached the relay.
     */
    void stop() {
        isStopping = true;
        if (server == null || hasServerEnded) {
            output.afterHeld(this::cut);
        } else {
            clientEnded();
        }
    }

    private static void closeGently(@Nullable Channel channel) {
        if (channel != null && channel.isActive()) {
            LingeringClose.after(channel, Unpooled.EMPTY_BUFFER);
        }
    }

    private void readServerIfPossible() {
        if (server != null && !isCut) {
            server.config().setAutoRead(output.hasSpace());
        }
    }

    private void clientEnded() {
        if (!hasClientEnded && server != null) {
            hasClientEnded = true;
            endOutput(server);
        }
    }

    private void serverEnded() {
        if (hasServerEnded) {
            return;
        }
        hasServerEnded = true;
        conversation.end();
        output.afterHeld(() -> {
            if (isStopping) {
                cut();
                return;
            }
            endOutput(client);
            var timer = client.eventLoop().schedule(this::cut, LAST_READ_SECONDS, TimeUnit.SECONDS);
            var _ = client.closeFuture().addListener(_ -> timer.cancel(false));
        });
    }

    private void endOutput(Channel channel) {
        var _ = channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> {
            LingeringClose.endOutput(channel);
            if (++endedOutputs == 2) {
                closeBoth();
            }
        });
    }

    private void closeBoth() {
        isCut = true;
        var _ = client.close();
        if (server != null) {
            var _ = server.close();
        }
    }

    private abstract class Side extends ChannelInboundHandlerAdapter {
        abstract void inputEnded();

        @Override
        public void userEventTriggered(ChannelHandlerContext handler, Object event) {
            boolean isEnd = event instanceof ChannelInputShutdownEvent
                    || (event instanceof SslCloseCompletionEvent closed && closed.isSuccess());
            if (isEnd && isCut) {
                var _ = handler.close();
            } else if (isEnd) {
                inputEnded();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext handler, Throwable cause) {
            if (!(cause instanceof IOException)) {
                HostPort peer = handler.channel().equals(client) ? Ports.remoteOf(client) : serverAddress;
                context.log().line("{}: connection closed: {}", peer, describe(peer, cause));
            }
            var _ = handler.close();
        }

        String describe(HostPort peer, Throwable cause) {
            return String.valueOf(cause.getMessage());
        }
    }

    private final class ClientSide extends Side {
        @Override
        public void userEventTriggered(ChannelHandlerContext handler, Object event) {
            if (event instanceof SslHandshakeCompletionEvent ended
                    && ended.cause() instanceof SSLException
                    && !isCut
                    && !hasClientEnded
                    && !hasServerEnded) {
                context.reportRefusal(route, Ports.remoteOf(client), ConnectionRefusal.CONNECTION_REFUSAL_TLS);
            }
            super.userEventTriggered(handler, event);
        }

        @Override
        public void channelRead(ChannelHandlerContext handler, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            if (hasClientEnded) {
                bytes.release();
                return;
            }
            conversation.fromClient(bytes, this::sendToServer);
        }

        private void sendToServer(ByteBuf bytes) {
            if (bytes.isReadable() && server != null && server.isActive() && !isCut) {
                var _ = server.writeAndFlush(bytes, server.voidPromise());
            } else {
                bytes.release();
            }
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext handler) {
            readServerIfPossible();
        }

        @Override
        void inputEnded() {
            SslHandler tls = client.pipeline().get(SslHandler.class);
            if (tls != null && !tls.handshakeFuture().isDone()) {
                // The handshake can never finish, so the server's hello would keep the connection open.
                var _ = client.close();
            } else {
                clientEnded();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext handler) {
            cut();
            onClosed.run();
        }
    }

    private final class ServerSide extends Side {
        private final Optional<ServerTls> clientSideTls;
        private final TlsSetup serverSideTls;

        ServerSide(Optional<ServerTls> clientSideTls, TlsSetup serverSideTls) {
            this.clientSideTls = clientSideTls;
            this.serverSideTls = serverSideTls;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext handler) {
            Channel connected = handler.channel();
            if (isCut) {
                var _ = connected.close();
                return;
            }
            server = connected;
            if (context.nodes().reached(route)) {
                context.log().line("{} accepts connections again", serverAddress);
            }
            connected.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
            if (serverSideTls instanceof TlsSetup.Ready tls) {
                tls.secure(connected, serverAddress);
            }
            clientSideTls.ifPresent(tls -> tls.secure(client));
            client.config().setAutoRead(true);
        }

        @Override
        public void channelRead(ChannelHandlerContext handler, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            if (isCut) {
                bytes.release();
            } else if (conversation.fromServer(bytes)) {
                readServerIfPossible();
            } else {
                cut();
            }
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext handler) {
            if (!isCut) {
                client.config().setAutoRead(handler.channel().isWritable());
            }
        }

        @Override
        void inputEnded() {
            serverEnded();
        }

        @Override
        public void channelInactive(ChannelHandlerContext handler) {
            conversation.end();
            output.afterHeld(ConnectionPair.this::cut);
        }

        @Override
        String describe(HostPort peer, Throwable cause) {
            return TlsFailure.sentence(peer, cause).orElseGet(() -> super.describe(peer, cause));
        }
    }
}
