package io.ticketing.server.wire03;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.Listener;
import io.ticketing.server.frontend.ClientConnection;
import io.ticketing.server.frontend.ServerHandshake;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.NotServed;
import io.ticketing.wire.v03.ReplyEncoder;
import io.ticketing.wire.v03.RequestDecoder;
import io.ticketing.wire.v03.reply.ErrorReply;
import io.ticketing.wire.v03.reply.LeaderChanged;
import io.ticketing.wire.v03.reply.Moved;
import java.security.SecureRandom;
import java.util.List;

/** The server's side of wire 0.3. See {@code docs/wire.md}. */
public final class ServerWire03 implements ServerWire {
    private final Listener.Options options;
    private final List<HostPort> nodes;

    /** Creates the protocol implementation for a single server. */
    public ServerWire03(Listener.Options options) {
        this(options, List.of());
    }

    /**
     * Creates the protocol implementation for a cluster node.
     *
     * @param nodes each node's wire 0.3 address in the order of the cluster's configuration, spelled exactly as in the
     *     clients' configuration
     */
    public ServerWire03(Listener.Options options, List<HostPort> nodes) {
        this.options = options;
        this.nodes = List.copyOf(nodes);
    }

    @Override
    public WireVersion version() {
        return WireVersion.V0_3;
    }

    @Override
    public ServerHandshake handshake(SecureRandom random) {
        return new Handshake03(random);
    }

    @Override
    public ChannelHandler requestDecoder() {
        return new RequestDecoder();
    }

    @Override
    public Requests requests(ClientConnection connection) {
        return new Requests03(connection, options);
    }

    @Override
    public void encode(Effect.Reply reply, ByteBuf out) {
        ReplyEncoder.encode(Replies03.of(reply), out);
    }

    /**
     * Writes a reply saying that the request was not served. Returns false if the request's outcome is unknown, because
     * wire 0.3 has no reply for that. A leader without a 0.3 address is reported as no leader.
     */
    @Override
    public boolean encode(Requester requester, NotServed why, ByteBuf out) {
        switch (why) {
            case NotServed.Moved moved
            when moved.leaderSlot() < nodes.size() ->
                ReplyEncoder.encode(new Moved(addressOf(moved.leaderSlot())), out);
            case NotServed.Moved _, NotServed.NoLeader _ ->
                ReplyEncoder.encode(new ErrorReply(ErrorReply.NO_LEADER), out);
            case NotServed.Stopping _ -> ReplyEncoder.encode(new ErrorReply(ErrorReply.NOT_ACTIVE), out);
            case NotServed.Indeterminate _ -> {
                return false;
            }
        }
        return true;
    }

    @Override
    public void encodeLeader(int slot, ByteBuf out) {
        if (slot < nodes.size()) {
            ReplyEncoder.encode(new LeaderChanged(addressOf(slot)), out);
        }
    }

    private String addressOf(int slot) {
        return nodes.get(slot).toString();
    }
}
