package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.net.Route;
import io.ticketing.observer.JournalSession;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one server's observer port, open until this probe is closed. The server's messages arrive on a
 * separate thread.
 */
final class ObserverProbe implements AutoCloseable {
    private static final Duration PING_EVERY = Duration.ofMillis(100);
    private static final int FIGURES_EVERY_MILLIS = 100;
    private static final int TRIPS = 3;

    private final CompletableFuture<Optional<Problem>> greeted = new CompletableFuture<>();
    private final CompletableFuture<Signal.RoundTrip> measured = new CompletableFuture<>();
    private final CompletableFuture<NodeFigures> described = new CompletableFuture<>();
    private final AtomicInteger trips = new AtomicInteger();
    private final HostPort address;
    private final Duration timeout;
    private final ObserverClient session;
    private volatile @Nullable Welcome welcome;
    private volatile @Nullable NodeFigures figures;

    ObserverProbe(HostPort address, Route route, DoctorRequest request) {
        this.address = address;
        timeout = request.timeout();
        session = ObserverClient.start(
                options(address, request),
                route,
                ObserverSubscription.figuresOnly(FIGURES_EVERY_MILLIS),
                this::onSignal,
                _ -> {});
    }

    static ObserverOptions options(HostPort address, DoctorRequest request) {
        return new ObserverOptions(
                address,
                request.observerToken(),
                request.tls(),
                "ticketing doctor",
                request.timeout(),
                PING_EVERY,
                System::nanoTime,
                InstantSource.system());
    }

    private void onSignal(Signal signal) {
        switch (signal) {
            case Signal.Connected connected -> {
                welcome = connected.welcome();
                greeted.complete(Optional.empty());
            }
            case Signal.Refused refused -> greeted.complete(Optional.of(refused.problem()));
            case Signal.Lost lost -> greeted.complete(Optional.of(lost.problem()));
            case Signal.Figures(NodeFigures newest, var _) -> {
                figures = newest;
                described.complete(newest);
            }
            case Signal.RoundTrip trip when trips.incrementAndGet() >= TRIPS -> measured.complete(trip);
            case Signal.Connecting _,
                    Signal.Silent _,
                    Signal.Heard _,
                    Signal.Snapshot _,
                    Signal.Delta _,
                    Signal.Events _,
                    Signal.RoundTrip _ -> {}
        }
    }

    /** Returns why the observer connection failed or timed out, or empty if the server accepted it. */
    Optional<Problem> refusal() throws InterruptedException {
        return within(greeted, timeout.multipliedBy(2))
                .orElseGet(() -> Optional.of(AppProblem.of("doctor.observer.silent")));
    }

    /**
     * Returns whether the port responds as a Ticketing observer port does, by either accepting or refusing the session.
     */
    boolean isObserverPort() throws InterruptedException {
        return refusal().isEmpty() || session.hasAnswered();
    }

    /** Returns the server's welcome message if it has already arrived. */
    Optional<Welcome> receivedWelcome() {
        return Optional.ofNullable(welcome);
    }

    /**
     * Waits for a few pings and returns the measurement, which has the clock offset of the best round trip. Returns
     * empty on a timeout.
     */
    Optional<Signal.RoundTrip> awaitRoundTrip() throws InterruptedException {
        return within(measured, timeout);
    }

    private static <T> Optional<T> within(CompletableFuture<T> future, Duration time) throws InterruptedException {
        try {
            return Optional.of(future.get(time.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException | ExecutionException none) {
            return Optional.empty();
        }
    }

    /** Returns the latest statistics, and waits for them if none have arrived yet. */
    Optional<NodeFigures> figures() throws InterruptedException {
        return within(described, timeout).map(first -> figures == null ? first : figures);
    }

    /** Returns what the server with this client address reports about itself, and waits for its statistics. */
    Optional<NodeState> node(HostPort client) throws InterruptedException {
        return figures()
                .flatMap(newest -> receivedWelcome()
                        .map(said ->
                                NodeState.reporting(new Endpoint(client, address), said, newest, System.nanoTime())));
    }

    /** Reads when a monitor has watched, or returns empty on a timeout. Call it at most once. */
    Optional<WatchReader.Reading> awaitWatches() throws InterruptedException {
        WatchReader reader = new WatchReader();
        JournalSession.of(session).readJournal(JournalDepth.JOURNAL_DEPTH_RECENT, reader);
        return within(reader.reading(), timeout);
    }

    @Override
    public void close() {
        session.close();
    }
}
