package io.ticketing.server.frontend;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.NotServed;
import java.security.SecureRandom;

/**
 * Wraps a wire protocol for a single server so that clients are never told of a leader, even though a server with a
 * data directory is the leader of its own one-member Raft log.
 */
public record SingleServerWire(ServerWire wire) implements ServerWire {
    @Override
    public WireVersion version() {
        return wire.version();
    }

    @Override
    public ServerHandshake handshake(SecureRandom random) {
        return wire.handshake(random);
    }

    @Override
    public ChannelHandler requestDecoder() {
        return wire.requestDecoder();
    }

    @Override
    public Requests requests(ClientConnection connection) {
        return wire.requests(connection);
    }

    @Override
    public void encode(Effect.Reply reply, ByteBuf out) {
        wire.encode(reply, out);
    }

    @Override
    public boolean encode(Requester requester, NotServed why, ByteBuf out) {
        return switch (why) {
            case NotServed.Moved _, NotServed.NoLeader _ -> wire.encode(requester, new NotServed.Stopping(), out);
            case NotServed.Stopping _, NotServed.Indeterminate _ -> wire.encode(requester, why, out);
        };
    }

    @Override
    public void encodeLeader(int slot, ByteBuf out) {}
}
