package io.ticketing.server.observer;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.group.ChannelGroup;
import io.netty.util.concurrent.Promise;
import io.ticketing.observer.ObserverFrames;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.certificate.CertificateMonitor;
import io.ticketing.server.history.HistoryLimits;
import io.ticketing.server.history.HistoryStore;
import io.ticketing.server.journal.JournalService;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.HeapEstimator;
import io.ticketing.server.net.Ports;
import io.ticketing.server.net.RateLimitedLog;
import io.ticketing.server.net.ServerTls;
import io.ticketing.server.observer.ObserverConnection.ServerStops;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * The port that observers connect to. It is served by its own event loop thread. Call {@link #open} and {@link #close}
 * from one thread.
 */
public final class ObserverPort implements AutoCloseable {
    private static final long FINAL_STATE_SECONDS = 5;
    private static final long LAST_WRITE_SECONDS = 3;

    private final Ports ports = new Ports("ticketing-observers");
    private final EventLoop thread = ports.thread();

    /**
     * The thread that writes the history and sends it to observers. It starts with its first task. Tasks that are
     * submitted after shutdown are dropped, because their observers are gone.
     */
    private final ExecutorService historyThread = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("ticketing-history").daemon().factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    private volatile Optional<HistoryStore> history = Optional.empty();
    private final ObserverHub hub;
    private final JournalService journal;
    private final ObserverToken token;
    private final ObserverSeats seats = new ObserverSeats();
    private final Optional<ServerTls> tls;
    private final RateLimitedLog log;
    private volatile Optional<HostPort> address = Optional.empty();
    private final ChannelGroup channels = ports.connections();

    /** Creates a port that is not open yet. */
    public ObserverPort(
            StatisticsSource figures,
            Clocks clocks,
            HeapEstimator heap,
            ObserverToken token,
            Optional<ServerTls> tls,
            CertificateMonitor certificates,
            JournalService journal) {
        HeapEstimator shared = heap.withJournal(journal::heapBytes);
        this.hub =
                new ObserverHub(thread, figures.loop(), clocks, figures, certificates, shared, ObserverHub.RING_EVENTS);
        this.journal = journal;
        this.token = token;
        this.tls = tls;
        this.log = new RateLimitedLog(LoggerFactory.getLogger(ObserverPort.class), clocks.nanoTime());
    }

    /**
     * Opens the port. Observers wait until {@link #start}, because the welcome says whether there is a history.
     *
     * @param option the option that sets another address, for the error message
     * @param welcome supplies the first message to each observer; the clock and the heartbeat interval are added here
     */
    public void open(HostPort asked, String option, Supplier<Welcome.Builder> welcome) throws IOException {
        ports.hold();
        address = Optional.of(ports.open(asked, "the observer port", option, channel -> prepare(channel, welcome)));
        hub.start();
        var _ = thread.scheduleAtFixedRate(
                hub::tick, ObserverHub.TICK_MILLIS, ObserverHub.TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Starts recording the server's history unless the limits give it no memory, and then lets observers in. It does nothing
     * if the port has not been opened.
     *
     * @param simulation plays the next period of simulated activity on the lock table's thread, and returns whether
     *     more follow. If it is present, this method returns when all periods are recorded.
     */
    public void start(HistoryLimits limits, Welcome welcome, Optional<BooleanSupplier> simulation) {
        address.filter(_ -> limits.memoryBytes() > 0).ifPresent(own -> {
            HistoryStore kept = new HistoryStore(limits);
            history = Optional.of(kept);
            Signal.Connected connected =
                    new Signal.Connected(own, withHistory(welcome.toBuilder()).build());
            simulation.ifPresentOrElse(
                    advance -> hub.keepHistoryAfter(advance, kept, historyThread, connected, limits)
                            .join(),
                    () -> thread.execute(() -> hub.keepHistory(kept, historyThread, connected, limits)));
        });
        ports.admit();
    }

    private Welcome.Builder withHistory(Welcome.Builder welcome) {
        history.map(HistoryStore::settings).ifPresent(welcome::setHistorySettings);
        return welcome;
    }

    /**
     * Returns the bound address, with the actual port if port 0 was requested, or empty if the port has not been
     * opened.
     */
    public Optional<HostPort> address() {
        return address;
    }

    /** Returns the clocks as observers are told them now. Any thread may call this method. */
    public Clock clock() {
        return hub.clock();
    }

    /** Returns the number of connected observers that have completed the handshake. Any thread may call this method. */
    public int observerCount() {
        return hub.live().observerCount();
    }

    private void prepare(Channel channel, Supplier<Welcome.Builder> welcome) {
        channels.add(channel);
        tls.ifPresent(secure -> secure.secure(channel));
        ObserverFrames.addTo(
                channel.pipeline(), ObserverRequest.getDefaultInstance(), ObserverFrames.MAX_REQUEST_BYTES);
        channel.pipeline()
                .addLast(new ObserverConnection(
                        hub,
                        journal,
                        token,
                        seats,
                        () -> withHistory(welcome.get())
                                .setProtocolVersion(ObserverConnection.PROTOCOL_VERSION)
                                .setHeartbeatMillis(ObserverHub.HEARTBEAT_MILLIS),
                        log));
    }

    /**
     * Sends observers the latest state of the lock table and tells them that it is final, waiting at most five seconds.
     * The caller must already have asked for the table to be frozen.
     */
    public void sendFinalState() {
        Promise<Boolean> sent = thread.newPromise();
        thread.execute(() -> hub.sendFinalState(() -> sent.trySuccess(true)));
        sent.awaitUninterruptibly(FINAL_STATE_SECONDS, TimeUnit.SECONDS);
    }

    private void announceStop() {
        hub.stop();
        channels.forEach(channel -> channel.pipeline().fireUserEventTriggered(ServerStops.EVENT));
    }

    @Override
    public void close() {
        thread.submit(this::announceStop).awaitUninterruptibly();
        ports.close();
        history.ifPresent(kept -> historyThread.execute(kept::close));
        historyThread.shutdown();
        try {
            var _ = historyThread.awaitTermination(LAST_WRITE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
