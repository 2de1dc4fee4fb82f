package io.ticketing.server.wire04;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.frontend.ClientConnection;
import io.ticketing.server.frontend.ServerHandshake;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.NotServed;
import io.ticketing.wire.v04.ReplyEncoder;
import io.ticketing.wire.v04.RequestDecoder;
import io.ticketing.wire.v04.reply.LeaderChanged;
import java.security.SecureRandom;
import java.util.concurrent.ThreadLocalRandom;

/** The server's side of wire 0.4. See {@code docs/wire.md}. */
public final class ServerWire04 implements ServerWire {
    private final Identity identity;

    /**
     * A random offset for the owner ids that the server derives from connection numbers. Each node numbers its
     * connections from 1, so without the offset a holder from before a failover would look like an unrelated client of
     * the next leader.
     */
    private final int ownerOffset = ThreadLocalRandom.current().nextInt(1 << 30);

    public ServerWire04(Identity identity) {
        this.identity = identity;
    }

    @Override
    public WireVersion version() {
        return WireVersion.V0_4;
    }

    @Override
    public ServerHandshake handshake(SecureRandom random) {
        return new Handshake04(identity, random);
    }

    @Override
    public ChannelHandler requestDecoder() {
        return new RequestDecoder();
    }

    @Override
    public Requests requests(ClientConnection connection) {
        return new Requests04(connection, ownerOffset);
    }

    @Override
    public void encode(Effect.Reply reply, ByteBuf out) {
        ReplyEncoder.encode(Replies04.of(reply), out);
    }

    @Override
    public boolean encode(Requester requester, NotServed why, ByteBuf out) {
        ReplyEncoder.encode(Replies04.of(requester, why), out);
        return true;
    }

    @Override
    public void encodeLeader(int slot, ByteBuf out) {
        ReplyEncoder.encode(new LeaderChanged(slot), out);
    }
}
