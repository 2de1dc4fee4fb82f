package io.ticketing.server.journal;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.WriteJournal;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.auth.Credential;
import io.ticketing.server.auth.MonitorToken;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.ConnectionDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * One process of a node's real journal, without tokens and threads. It is in the server's package, because the journal has no
 * public way in but the observer port.
 */
public final class SimulatedJournalNode {
    private final Clocks clocks;
    private final JournalDirectory directory;
    private final JournalService service;
    private final ConnectionDirectory clients = new ConnectionDirectory(_ -> true);
    private final SeenReleases releases = new SeenReleases(clients);
    private long connections;

    /** Starts the journal, whose two threads are this executor. */
    public SimulatedJournalNode(Path disk, long serviceId, Clocks clocks, Executor threads) {
        this.clocks = clocks;
        directory = new JournalDirectory(disk, Optional.empty(), _ -> Long.MAX_VALUE);
        JournalAccess open = new JournalAccess(MonitorToken.NONE, ObserverToken.NONE, Optional.empty());
        service = new JournalService(
                open, Long.MAX_VALUE, clocks, threads, Optional.of(directory), () -> serviceId, threads);
        service.addWitness(releases);
    }

    /** Returns all versions in a node's file. */
    public static List<JournalEntry> entriesOn(Path disk) {
        List<JournalEntry> entries = new ArrayList<>();
        try (InputStream file = Files.newInputStream(disk.resolve("entries.v1"))) {
            JournalFormat.read(file, entries::add);
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return List.copyOf(entries);
    }

    public JournalService service() {
        return service;
    }

    public void tick() {
        service.tick();
    }

    /** Lets the node see, as a leader does, that this host has released another's lock. */
    public void seeRelease(Key key, long fencingToken, String host) {
        Requester releaser = new Requester(client(host), 1);
        releases.onEffect(
                new Effect.Released(releaser, MatrixRow.R2, KeySet.of(key), 1, fencingToken, 0, client("holder"), null),
                0);
    }

    private long client(String host) {
        return clients.open(new HostPort(host, 4_000), WireVersion.V0_3, new Credential("", ClientToken.NONE), null)
                .number();
    }

    /** Ends the process without a last write. Its executor must run nothing more. */
    public void kill() {
        directory.close();
    }

    public Port accept(String host, Consumer<ObserverReply> replies) {
        return new Port(host, replies);
    }

    /** The node's end of one connection. */
    public final class Port extends ChannelOutboundHandlerAdapter {
        private final ByteString challenge = ByteString.copyFromUtf8("connection " + ++connections);
        private final EmbeddedChannel channel = new EmbeddedChannel(this);
        private final String host;
        private final Consumer<ObserverReply> replies;

        private Port(String host, Consumer<ObserverReply> replies) {
            this.host = host;
            this.replies = replies;
        }

        public void read(JournalDepth depth) {
            service.read(
                    channel,
                    () -> Clock.newBuilder()
                            .setMonotonicNanos(clocks.nanoTime().getAsLong())
                            .setWallMillis(clocks.wall().millis())
                            .build(),
                    depth,
                    () -> {});
        }

        public void write(WriteJournal write) {
            service.write(
                    write,
                    host,
                    challenge,
                    receipt -> replies.accept(
                            ObserverReply.newBuilder().setReceipt(receipt).build()));
        }

        @Override
        public void write(ChannelHandlerContext context, Object reply, ChannelPromise promise)
                throws InvalidProtocolBufferException {
            replies.accept(ObserverReply.parseFrom(((ObserverReply) reply).toByteString()));
            var _ = promise.setSuccess();
        }

        public void close() {
            var _ = channel.close();
            service.leave(challenge);
        }
    }
}
