package io.ticketing.app.operations.support.doctor;

import io.ticketing.net.Route;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.KeyOrder;
import io.ticketing.observer.proto.Listener;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Watches a server's observer port for an event about one key, until the watcher is closed. The server's messages
 * arrive on a separate thread.
 */
final class KeyEventWatcher implements AutoCloseable {
    private static final int FIGURES_EVERY_MILLIS = 100;

    private final Key key;
    private final CountDownLatch seen;
    private final CountDownLatch settled = new CountDownLatch(1);
    private final ObserverClient session;
    private volatile @Nullable Welcome welcome;
    private volatile @Nullable NodeFigures figures;
    private volatile boolean hasGap;

    /**
     * Connects to the observer port.
     *
     * @param seen counted down when the first event about the key arrives
     */
    KeyEventWatcher(ObserverOptions options, Route route, Key key, CountDownLatch seen) {
        this.key = key;
        this.seen = seen;
        ObserverSubscription events = new ObserverSubscription(
                key.text(),
                false,
                false,
                0,
                KeyOrder.KEY_ORDER_KEY,
                Set.of(),
                true,
                false,
                FIGURES_EVERY_MILLIS,
                false);
        this.session = ObserverClient.start(options, route, events, this::accept, _ -> {});
    }

    private void accept(Signal signal) {
        switch (signal) {
            case Signal.Connected connected -> welcome = connected.welcome();
            case Signal.Figures told -> {
                NodeFigures before = figures;
                NodeFigures now = told.figures();
                if (before != null && (before.getTerm() != now.getTerm() || before.getRole() != now.getRole())) {
                    hasGap = true;
                }
                figures = now;
                settled.countDown();
            }
            case Signal.Events batch -> {
                if (batch.missed() > 0) {
                    hasGap = true;
                }
                if (batch.events().stream().anyMatch(event -> event.keys().contains(key))) {
                    seen.countDown();
                }
            }
            case Signal.Refused _, Signal.Lost _, Signal.Silent _ -> {
                hasGap = true;
                settled.countDown();
            }
            case Signal.Connecting _, Signal.Heard _, Signal.Snapshot _, Signal.Delta _, Signal.RoundTrip _ -> {}
        }
    }

    /**
     * Waits for the first statistics, which show that the subscription is active, and returns the welcome message in
     * which the server describes itself. Returns empty if the statistics do not arrive in time, or if the connection
     * failed or events may have been missed.
     */
    Optional<Welcome> awaitWelcome(Duration patience) throws InterruptedException {
        if (!settled.await(patience.toMillis(), TimeUnit.MILLISECONDS)) {
            hasGap = true;
        }
        return hasGap ? Optional.empty() : Optional.ofNullable(welcome);
    }

    NodeFigures figures() {
        return Objects.requireNonNullElse(figures, NodeFigures.getDefaultInstance());
    }

    /** Returns whether the server was serving requests the whole time and reported every event. */
    boolean hasSeenEverything() {
        return !hasGap && (figures().getRole() == Role.ROLE_SINGLE || figures().getRole() == Role.ROLE_LEADER);
    }

    /**
     * Returns whether the watched server belongs to the same cluster as the server that sent the given welcome message.
     * Behind a tunnel, the leader address that a follower reports may lead to an unrelated server.
     */
    boolean isOfClusterOf(Welcome other) {
        Welcome own = welcome;
        return own != null && listeners(own).equals(listeners(other));
    }

    private static List<Listener> listeners(Welcome welcome) {
        return welcome.getNodesList().stream()
                .flatMap(node -> node.getListenersList().stream())
                .toList();
    }

    @Override
    public void close() {
        session.close();
    }
}
