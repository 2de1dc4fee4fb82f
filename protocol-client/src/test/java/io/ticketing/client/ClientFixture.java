package io.ticketing.client;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

/** Runs a client and fake servers on one event loop in virtual time. Nothing runs until the test advances the loop. */
final class ClientFixture implements AutoCloseable {
    private static final AtomicInteger STAGES = new AtomicInteger();
    private static final Duration STEP = Duration.ofMillis(10);

    private final int number = STAGES.incrementAndGet();
    private final MockTicker ticker = Ticker.newMockTicker();
    private final List<ScriptedServer> servers = new ArrayList<>();
    private final List<NettyTicketingClient> clients = new ArrayList<>();
    /** The delays before each reconnect, in order. */
    final List<Long> pausesMillis = new ArrayList<>();

    /**
     * For each connection attempt, the failure count that the client passed to the dialer. The count selects which IP
     * address of the host is tried first.
     */
    final List<Integer> failuresAtDialling = new ArrayList<>();

    /** The token file of the clients that are opened from now on. */
    Optional<Path> tokenFile = Optional.empty();

    /** The finder of the clients that are opened from now on. */
    Optional<NodeFinder> finder = Optional.empty();

    Executor fileReader = Runnable::run;

    private Channel lastChannel;

    final List<ConnectionState> states = new ArrayList<>();
    final ManualIoEventLoop loop =
            new ManualIoEventLoop(null, Thread.currentThread(), LocalIoHandler.newFactory(), ticker);

    /** Returns an address that no other test uses. Nothing listens on it yet. */
    HostPort address(String host) {
        return new HostPort(host + "-" + number, HostPort.DEFAULT_CLIENT_PORT);
    }

    ScriptedServer serve(HostPort address) {
        ScriptedServer server = new ScriptedServer(this, address);
        servers.add(server);
        runDueTasks();
        return server;
    }

    NettyTicketingClient open(ClientOptions options) {
        return open(options, (address, _) -> address);
    }

    /**
     * Opens a client whose connections are forwarded.
     *
     * @param forwarding gets the dialled address and the failure count, and returns the server's address
     */
    NettyTicketingClient open(ClientOptions options, BiFunction<HostPort, Integer, HostPort> forwarding) {
        ClientRuntime runtime = new ClientRuntime(
                loop,
                (loop, address, failures, _, conversation) -> {
                    failuresAtDialling.add(failures);
                    ChannelFuture connecting = new Bootstrap()
                            .group(loop)
                            .channelFactory((ChannelFactory<LocalChannel>) HalfClosingChannel::new)
                            .handler(conversation)
                            .connect(new LocalAddress(
                                    forwarding.apply(address, failures).toString()));
                    lastChannel = connecting.channel();
                    return connecting;
                },
                ticker::nanoTime,
                read -> fileReader.execute(read),
                _ -> {});
        NettyTicketingClient client = NettyTicketingClient.open(
                options.withOnConnection(options.onConnection().andThen(this::note)),
                tokenFile,
                finder,
                runtime,
                () -> {},
                this::runDueTasks);
        clients.add(client);
        runDueTasks();
        return client;
    }

    /** Returns whether the client has shut down the output of its latest connection. */
    boolean hasEndedOutput() {
        return ((HalfClosingChannel) lastChannel).isOutputShutdown();
    }

    /** Fires a pipeline event on the client's latest connection, as the real dialer can. */
    void fireEvent(Object event) {
        lastChannel.pipeline().fireUserEventTriggered(event);
        runDueTasks();
    }

    /** Runs all tasks that are due, without advancing the time. */
    void runDueTasks() {
        while (loop.runNow() > 0) {}
    }

    /** Advances the time in small steps, and runs the tasks that become due. */
    void advanceTime(Duration time) {
        for (Duration left = time; left.isPositive(); left = left.minus(STEP)) {
            ticker.advance(STEP.toNanos(), TimeUnit.NANOSECONDS);
            runDueTasks();
        }
    }

    private void note(ConnectionState state) {
        states.add(state);
        if (state instanceof ConnectionState.Waiting waiting) {
            pausesMillis.add(
                    Duration.ofNanos(waiting.nextTryNanos() - ticker.nanoTime()).toMillis());
        }
    }

    static AcquireRequest acquire(String key, int waitSeconds, long owner) {
        return new AcquireRequest(KeySet.of(Key.of(key)), waitSeconds, 30, owner);
    }

    static ReleaseRequest release(String key, long fencingToken) {
        return new ReleaseRequest(KeySet.of(Key.of(key)), fencingToken);
    }

    @Override
    public void close() {
        clients.forEach(NettyTicketingClient::close);
        servers.forEach(ScriptedServer::stop);
        runDueTasks();
        // The loop is not shut down, because it holds no thread or handle, and its shutdown would sleep in real time.
    }
}
