package io.ticketing.server.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.RefusedEntry;
import io.ticketing.observer.proto.WriteJournal;
import io.ticketing.server.auth.MonitorToken;
import io.ticketing.server.loop.Clocks;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/** Runs a journal in virtual time, with both of its threads on the test's thread. */
final class JournalFixture {
    static final long START_MILLIS = Instant.parse("2027-01-04T12:00:00Z").toEpochMilli();
    static final JournalAccess OPEN = new JournalAccess(MonitorToken.NONE, ObserverToken.NONE, Optional.empty());
    static final String HOST = "10.0.0.9";

    private static final ByteString CHALLENGE = ByteString.copyFromUtf8("challenge");

    final JournalService service;
    long millis = START_MILLIS;
    long serviceId = 1;
    long freeBytes = Long.MAX_VALUE;
    boolean diskHangs;

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Queue<Runnable> diskTasks = new ArrayDeque<>();
    private final Optional<JournalDirectory> directory;
    private long nanos;

    JournalFixture(JournalAccess access) {
        this(access, Optional.empty());
    }

    JournalFixture(Path directory) {
        this(OPEN, Optional.of(directory));
    }

    private JournalFixture(JournalAccess access, Optional<Path> path) {
        directory = path.map(each -> new JournalDirectory(each, Optional.empty(), _ -> freeBytes));
        Clocks clocks = new Clocks(() -> nanos, () -> Instant.ofEpochMilli(millis));
        service = new JournalService(
                access, Long.MAX_VALUE, clocks, tasks::add, directory, () -> serviceId, diskTasks::add);
    }

    void run() {
        while (!tasks.isEmpty() || (!diskTasks.isEmpty() && !diskHangs)) {
            (tasks.isEmpty() ? diskTasks : tasks).remove().run();
        }
    }

    /** Moves both clocks, and does the periodic work once. */
    void pass(Duration time) {
        run();
        nanos += time.toNanos();
        millis += time.toMillis();
        service.tick();
        run();
    }

    void add(List<JournalEntry> entries) {
        service.add(entries);
        run();
    }

    /** Returns a list that gets the receipt when it is sent. */
    List<JournalReceipt> send(String host, String token, List<JournalEntry> entries) {
        List<JournalReceipt> receipts = new ArrayList<>();
        WriteJournal write = WriteJournal.newBuilder()
                .setProof(JournalRules.proof(token.getBytes(UTF_8), CHALLENGE))
                .addAllEntries(entries)
                .build();
        service.write(write, host, CHALLENGE, receipts::add);
        run();
        return receipts;
    }

    List<RefusedEntry> writeAs(String host, String token, JournalEntry... entries) {
        return send(host, token, List.of(entries)).getFirst().getRefusedList();
    }

    List<RefusedEntry> write(JournalEntry... entries) {
        return writeAs(HOST, "", entries);
    }

    Reader reader(JournalDepth depth) {
        Reader reader = new Reader();
        service.read(
                reader.channel, () -> Clock.newBuilder().setWallMillis(millis).build(), depth, () -> {});
        run();
        return reader;
    }

    List<JournalEntry> readAll() {
        Reader reader = reader(JournalDepth.JOURNAL_DEPTH_EVERYTHING);
        List<JournalEntry> entries = reader.entries();
        var _ = reader.channel.close();
        return entries;
    }

    void stop() {
        service.close(() -> {});
        run();
    }

    /** Ends the process without any further write. */
    void kill() {
        directory.ifPresent(JournalDirectory::close);
    }

    /** A reader for which a part counts as written only when it reads. */
    final class Reader extends ChannelOutboundHandlerAdapter {
        final EmbeddedChannel channel = new EmbeddedChannel(this);
        final Queue<JournalPart> unread = new ArrayDeque<>();
        private final Queue<ChannelPromise> promises = new ArrayDeque<>();

        @Override
        public void write(ChannelHandlerContext context, Object reply, ChannelPromise promise)
                throws InvalidProtocolBufferException {
            unread.add(ObserverReply.parseFrom(((ObserverReply) reply).toByteString())
                    .getJournal());
            promises.add(promise);
        }

        List<JournalPart> parts() {
            List<JournalPart> parts = new ArrayList<>();
            while (!unread.isEmpty()) {
                parts.add(unread.remove());
                promises.remove().setSuccess();
                run();
            }
            return parts;
        }

        List<JournalEntry> entries() {
            return parts().stream()
                    .flatMap(part -> part.getEntriesList().stream())
                    .toList();
        }
    }
}
