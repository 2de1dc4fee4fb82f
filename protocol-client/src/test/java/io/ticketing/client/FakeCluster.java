package io.ticketing.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.wire.Channels;
import io.ticketing.wire.v04.Handshake;
import io.ticketing.wire.v04.ReplyEncoder;
import io.ticketing.wire.v04.RequestDecoder;
import io.ticketing.wire.v04.ServerHello;
import io.ticketing.wire.v04.reply.ErrorCode;
import io.ticketing.wire.v04.reply.ErrorReply;
import io.ticketing.wire.v04.reply.Granted;
import io.ticketing.wire.v04.reply.LeaderChanged;
import io.ticketing.wire.v04.reply.Moved;
import io.ticketing.wire.v04.reply.Reply;
import io.ticketing.wire.v04.request.Acquire;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Fake nodes that answer acquires on either wire. The leader grants each acquire with its slot + 1 as the fencing token,
 * and the other nodes redirect. Like real nodes, they announce the leader on each new connection and at each change.
 */
final class FakeCluster {
    private static final Duration STEP = Duration.ofMillis(10);

    final List<HostPort> advertised;
    private final ClientFixture fixture;
    private final WireVersion wire;
    private final List<ScriptedServer> nodes;
    private final Map<Peer, Integer> announced = new HashMap<>();
    private final Map<Peer, Integer> answered = new HashMap<>();
    private final Set<Integer> paused = new HashSet<>();
    private final Set<Integer> cutOff = new HashSet<>();
    private int leader;

    FakeCluster(ClientFixture fixture, WireVersion wire, int size) {
        this.fixture = fixture;
        this.wire = wire;
        this.advertised = IntStream.range(0, size)
                .mapToObj(slot -> fixture.address("node" + slot))
                .toList();
        this.nodes = advertised.stream().map(fixture::serve).toList();
        for (int slot = 0; slot < size && wire == WireVersion.V0_4; slot++) {
            ByteBuf hello = Unpooled.buffer();
            new ServerHello(true, slot, new byte[16]).write(hello);
            nodes.get(slot).greetingWith(hello.toString(StandardCharsets.ISO_8859_1));
        }
    }

    void elect(int slot) {
        leader = slot;
    }

    /** Makes the node accept connections but send nothing. */
    void pause(int slot) {
        paused.add(slot);
        nodes.get(slot).greetingWith("");
    }

    /** Makes the node answer that it knows no leader. */
    void cutOff(int slot) {
        cutOff.add(slot);
    }

    void kill(int slot) {
        nodes.get(slot).stop();
        nodes.get(slot).peers().forEach(Peer::close);
    }

    int connections() {
        return nodes.stream().mapToInt(ScriptedServer::connections).sum();
    }

    /** Answers everything that the client sends, without advancing the time. */
    void settle() {
        fixture.runDueTasks();
        boolean hasSent = true;
        while (hasSent) {
            hasSent = false;
            for (int slot = 0; slot < nodes.size(); slot++) {
                for (Peer peer : nodes.get(slot).peers()) {
                    hasSent |= peer.isOpen() && !paused.contains(slot) && step(slot, peer);
                }
            }
        }
    }

    void run(Duration time) {
        settle();
        for (Duration left = time; left.isPositive(); left = left.minus(STEP)) {
            fixture.advanceTime(STEP);
            settle();
        }
    }

    /** Sends the next message that is due on this connection, and returns whether there was one. */
    private boolean step(int slot, Peer peer) {
        Integer before = announced.put(peer, leader);
        if (before == null && wire == WireVersion.V0_4) {
            peer.send(new byte[] {Handshake.ACCEPTED});
        }
        if (before == null || before != leader) {
            announce(peer);
            return true;
        }
        List<Object> requests = requests(peer);
        int next = answered.getOrDefault(peer, 0);
        if (next == requests.size()) {
            return false;
        }
        answered.put(peer, next + 1);
        switch (requests.get(next)) {
            case Acquire acquire -> send(peer, answer04(slot, acquire));
            case io.ticketing.wire.v03.request.Acquire acquire -> peer.reply(answer03(slot, acquire));
            default -> {}
        }
        return true;
    }

    private void announce(Peer peer) {
        if (wire == WireVersion.V0_4) {
            send(peer, new LeaderChanged(leader));
        } else {
            peer.reply(new io.ticketing.wire.v03.reply.LeaderChanged(
                    advertised.get(leader).toString()));
        }
    }

    private List<Object> requests(Peer peer) {
        byte[] all = peer.received();
        return wire == WireVersion.V0_3
                ? peer.requests()
                : Channels.decode(new RequestDecoder(), Arrays.copyOfRange(all, Handshake.ANSWER_BYTES, all.length));
    }

    private io.ticketing.wire.v03.reply.Reply answer03(int slot, io.ticketing.wire.v03.request.Acquire acquire) {
        if (cutOff.contains(slot)) {
            return new io.ticketing.wire.v03.reply.ErrorReply(io.ticketing.wire.v03.reply.ErrorReply.NO_LEADER);
        }
        return slot == leader
                ? new io.ticketing.wire.v03.reply.Granted(slot + 1, acquire.owner(), acquire.key())
                : new io.ticketing.wire.v03.reply.Moved(advertised.get(leader).toString());
    }

    private Reply answer04(int slot, Acquire acquire) {
        if (cutOff.contains(slot)) {
            return new ErrorReply(acquire.requestId(), ErrorCode.NO_LEADER);
        }
        return slot == leader ? new Granted(acquire.requestId(), slot + 1) : new Moved(acquire.requestId(), leader);
    }

    private static void send(Peer peer, Reply reply) {
        ByteBuf frame = Unpooled.buffer();
        ReplyEncoder.encode(reply, frame);
        peer.send(ByteBufUtil.getBytes(frame));
    }
}
