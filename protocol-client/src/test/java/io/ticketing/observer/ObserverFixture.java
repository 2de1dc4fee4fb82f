package io.ticketing.observer;

import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.tls.ClientTls;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs one observer connection without sockets and in virtual time. The test acts as the server, and can send single
 * bytes.
 */
final class ObserverFixture implements ConversationEvents {
    static final HostPort ADDRESS = new HostPort("127.0.0.1", 5_325);
    static final long START_NANOS = 5_000_000_000L;

    final List<Signal> signals = new ArrayList<>();
    final List<SnapshotProgress> progress = new ArrayList<>();
    final List<String> refusals = new ArrayList<>();
    final List<String> losses = new ArrayList<>();
    final EmbeddedChannel channel;
    final ObserverConversation conversation;

    /** How long the listener takes over a welcome. */
    Duration welcomeTime = Duration.ZERO;

    private long nowNanos = START_NANOS;

    ObserverFixture(ObserverSubscription subscription, EventSequence sequence) {
        InstantSource wall = () -> Instant.ofEpochMilli(TimeUnit.NANOSECONDS.toMillis(nowNanos));
        ObserverOptions options = new ObserverOptions(
                ADDRESS,
                ObserverToken.of("secret"),
                new ClientTls.Off(),
                "test",
                Duration.ofSeconds(10),
                Duration.ofSeconds(1),
                () -> nowNanos,
                wall);
        conversation = new ObserverConversation(options, subscription, sequence, this);
        channel = new EmbeddedChannel();
        channel.freezeTime();
        channel.pipeline().addLast(new ObserverPortCheck(ADDRESS));
        ObserverFrames.addTo(channel.pipeline(), ObserverReply.getDefaultInstance(), ObserverFrames.MAX_REPLY_BYTES);
        channel.pipeline().addLast(conversation);
        channel.pipeline().fireChannelActive();
    }

    ObserverFixture() {
        this(ObserverSubscription.EVERYTHING, new EventSequence());
    }

    /**
     * Returns a connection that the server has accepted with a {@code Welcome}, and whose first requests the test has
     * already consumed.
     */
    static ObserverFixture welcomed() {
        ObserverFixture it = new ObserverFixture();
        it.sendReply(welcome("life-1"));
        it.requests();
        it.signals.clear();
        return it;
    }

    static ObserverReply welcome(String serverId) {
        return ObserverReply.newBuilder()
                .setWelcome(Welcome.newBuilder()
                        .setProtocolVersion(1)
                        .setServerId(serverId)
                        .setHeartbeatMillis(1_000)
                        .setClock(clock()))
                .build();
    }

    /** Returns the server's clock at {@link #START_NANOS}. */
    static Clock clock() {
        return Clock.newBuilder().setMonotonicNanos(777_000_000_000L).build();
    }

    long nowNanos() {
        return nowNanos;
    }

    void sendReply(ObserverReply reply) {
        sendReply(frame(reply));
    }

    void sendReply(byte[] bytes) {
        channel.writeInbound(Unpooled.wrappedBuffer(bytes));
    }

    void sendReply(String text) {
        sendReply(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    static byte[] frame(MessageLite message) {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            message.writeDelimitedTo(bytes);
            return bytes.toByteArray();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Returns the requests that the observer has sent since the last call. */
    List<ObserverRequest> requests() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (ByteBuf buffer = channel.readOutbound(); buffer != null; buffer = channel.readOutbound()) {
            bytes.writeBytes(ByteBufUtil.getBytes(buffer));
            buffer.release();
        }
        List<ObserverRequest> found = new ArrayList<>();
        ByteArrayInputStream in = new ByteArrayInputStream(bytes.toByteArray());
        try {
            while (in.available() > 0) {
                found.add(ObserverRequest.parseDelimitedFrom(in));
            }
        } catch (IOException notTheProtocol) {
            throw new UncheckedIOException(notTheProtocol);
        }
        return found;
    }

    /** Advances the time, and runs each timer when it is due. */
    void passMillis(long millis) {
        for (long i = 0; i < millis; i += 10) {
            nowNanos += 10_000_000L;
            channel.advanceTimeBy(10, TimeUnit.MILLISECONDS);
            channel.runScheduledPendingTasks();
        }
    }

    /** Lets time pass while the process does not run. Its timers then run before anything is read. */
    void suspend(Duration time) {
        nowNanos += time.toNanos();
        channel.advanceTimeBy(time.toNanos(), TimeUnit.NANOSECONDS);
        channel.runScheduledPendingTasks();
    }

    <T extends Signal> List<T> all(Class<T> kind) {
        return signals.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    <T extends Signal> T only(Class<T> kind) {
        List<T> found = all(kind);
        if (found.size() != 1) {
            throw new AssertionError("not one " + kind.getSimpleName() + " but " + found.size() + " among " + signals);
        }
        return found.getFirst();
    }

    @Override
    public void welcomed(Welcome welcome) {
        signals.add(new Signal.Connected(ADDRESS, welcome));
        nowNanos += welcomeTime.toNanos();
    }

    @Override
    public void progress(SnapshotProgress next) {
        progress.add(next);
    }

    @Override
    public void signal(Signal signal) {
        signals.add(signal);
    }

    @Override
    public void refused(Problem problem) {
        refusals.add(problem.toString());
    }

    @Override
    public void lost(Problem problem, boolean hadWelcome) {
        losses.add(problem.toString());
    }
}
