package io.ticketing.client;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalServerChannel;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.List;

/**
 * A fake server that the test controls. It sends a greeting or stays silent, and sends only the replies that the test
 * gives it.
 */
final class ScriptedServer {
    static final String NONCE = "0123456789abcdef0123456789abcdef";
    private static final String GREETING = "TICKETING " + NONCE + "\n";

    private final ClientFixture fixture;
    private final Channel listener;
    private final List<Peer> peers = new ArrayList<>();
    private String greeting = GREETING;

    ScriptedServer(ClientFixture fixture, HostPort address) {
        this.fixture = fixture;
        this.listener = new ServerBootstrap()
                .group(fixture.loop)
                .channel(LocalServerChannel.class)
                .childHandler(new ChannelInitializer<LocalChannel>() {
                    @Override
                    protected void initChannel(LocalChannel channel) {
                        Peer peer = new Peer(fixture, greeting);
                        peers.add(peer);
                        channel.pipeline().addLast(peer);
                    }
                })
                .bind(new LocalAddress(address.toString()))
                .channel();
    }

    /** Sets the greeting for new connections. An empty greeting makes the server silent. */
    ScriptedServer greetingWith(String line) {
        greeting = line;
        return this;
    }

    int connections() {
        return peers.size();
    }

    List<Peer> peers() {
        return List.copyOf(peers);
    }

    /** Returns the most recent connection. */
    Peer peer() {
        return peers.getLast();
    }

    void stop() {
        var _ = listener.close();
        fixture.runDueTasks();
    }
}
