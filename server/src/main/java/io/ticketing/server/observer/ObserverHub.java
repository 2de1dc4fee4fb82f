package io.ticketing.server.observer;

import io.netty.channel.Channel;
import io.ticketing.observer.ObserverSignal;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.ReadHistory;
import io.ticketing.observer.proto.Subscribe;
import io.ticketing.observer.proto.WatchQueues;
import io.ticketing.protocol.Key;
import io.ticketing.server.history.ServerHistory;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.LockService;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Serves the observers. Every tick it asks the lock loop for what changed, one request at a time, keeps its mirror, and
 * sends each subscriber what that one is due. On the observers' loop only, but for what it hands to the lock loop.
 */
final class ObserverHub {
    /** The least time between two deltas to one observer. */
    static final int TICK_MILLIS = 40;
    /** A server says something at least this often. */
    static final int HEARTBEAT_MILLIS = 1_000;
    /** How many events can be read again. */
    static final int RING_EVENTS = 1 << 16;

    private static final long HEARTBEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(HEARTBEAT_MILLIS);

    private final Executor observersLoop;
    private final LockService lockLoop;
    private final Clocks clocks;
    private final FiguresSource figures;
    private final EventRing ring;
    private final ConnectionNames names = new ConnectionNames();
    private final StateFeed feed;
    private final Mirror mirror = new Mirror();
    private final Map<Channel, Subscriber> subscribers = new LinkedHashMap<>();
    private volatile int observers;
    private boolean asked;
    private boolean queuesChanged;
    private boolean stopped;
    private long epoch;
    private long servedNanos;
    private @Nullable Runnable onFinalStateSent;
    private @Nullable HistorySampler history;

    ObserverHub(Executor observersLoop, LockService lockLoop, Clocks clocks, FiguresSource figures, int ringEvents) {
        this.observersLoop = observersLoop;
        this.lockLoop = lockLoop;
        this.clocks = clocks;
        this.figures = figures;
        this.ring = new EventRing(ringEvents);
        this.feed = new StateFeed(lockLoop);
    }

    /** Begins to watch the lock loop; {@link #tick} is to be called every {@link #TICK_MILLIS} from now on. */
    void start() {
        lockLoop.execute(() -> {
            lockLoop.watch(names);
            lockLoop.watch(ring);
            lockLoop.watch(feed);
        });
    }

    /** From now on the mirror follows the table without observers too, at the history's pace. */
    void keepHistory(ServerHistory kept, Executor thread, ObserverSignal.Connected welcome, int perSecond) {
        if (isIdle()) {
            activate();
        }
        history = new HistorySampler(mirror, ring, new HistoryWriter(kept, thread, welcome, names), perSecond);
        limitFeed();
        tick();
    }

    boolean keepsHistory() {
        return history != null;
    }

    void sendHistory(Channel channel, ReadHistory wanted) {
        Objects.requireNonNull(history).writer().send(wanted, channel, lockLoop.nowNanos());
    }

    private void limitFeed() {
        if (history != null) {
            int perSecond = subscribers.isEmpty() ? history.perSecond() : StateFeed.UNLIMITED;
            lockLoop.execute(() -> feed.limit(perSecond));
        }
    }

    private boolean isIdle() {
        return subscribers.isEmpty() && history == null;
    }

    private void activate() {
        long newEpoch = ++epoch;
        lockLoop.execute(() -> feed.activate(newEpoch));
    }

    /** The table is frozen before the lock loop takes another task from here. {@code sent} runs once or more, when nobody lacks it. */
    void sendFinalState(Runnable sent) {
        onFinalStateSent = sent;
        subscribers.values().forEach(subscriber -> subscriber.state.sendWithoutPauses());
        tick();
    }

    private void reportFinalStateSent() {
        if (onFinalStateSent != null && subscribers.values().stream().noneMatch(Subscriber::lacksFinalState)) {
            onFinalStateSent.run();
        }
    }

    /** Asks the lock loop for nothing any more. */
    void stop() {
        stopped = true;
        if (history != null) {
            history.finish(clock());
        }
    }

    Clock clock() {
        return Clock.newBuilder()
                .setMonotonicNanos(lockLoop.nowNanos())
                .setWallMillis(clocks.wall().millis())
                .build();
    }

    /** From any thread. */
    int observerCount() {
        return observers;
    }

    int subscriberCount() {
        return subscribers.size();
    }

    /** How many keys wait to be sent to this subscriber; 0 for an unknown peer. */
    int pendingOf(Channel channel) {
        Subscriber subscriber = subscribers.get(channel);
        return subscriber == null ? 0 : subscriber.state.pendingCount();
    }

    /** Whether the lock loop has answered lately. While it does not, nothing that is shown is known to be true. */
    boolean isAlive() {
        return lockLoop.nowNanos() - servedNanos <= HEARTBEAT_NANOS;
    }

    void welcome(Channel channel) {
        if (isIdle()) {
            activate();
        }
        if (subscribers.isEmpty()) {
            servedNanos = lockLoop.nowNanos();
            mirror.markBehind();
        }
        subscribers.put(channel, new Subscriber(channel, mirror, ring, names, this::clock));
        limitFeed();
        observers = subscribers.size();
    }

    void leave(Channel channel) {
        if (subscribers.remove(channel) == null || stopped) {
            return;
        }
        observers = subscribers.size();
        queuesChanged = true;
        limitFeed();
        if (isIdle()) {
            lockLoop.execute(feed::deactivate);
            mirror.clear();
        }
    }

    void subscribe(Channel channel, Subscribe wanted) {
        Subscriber subscriber = subscribers.get(channel);
        if (subscriber != null) {
            subscriber.subscribe(wanted);
        }
    }

    void watchQueues(Channel channel, WatchQueues wanted) {
        Subscriber subscriber = subscribers.get(channel);
        if (subscriber != null) {
            subscriber.watchQueues(wanted);
            queuesChanged = true;
        }
    }

    void tick() {
        reportFinalStateSent();
        boolean isSampleDue = history != null && history.isDue(lockLoop.nowNanos());
        if ((subscribers.isEmpty() && !isSampleDue) || asked || stopped) {
            return;
        }
        asked = true;
        if (queuesChanged) {
            queuesChanged = false;
            Map<Key, Integer> limits = watchedQueues();
            lockLoop.execute(() -> feed.watchQueues(limits));
        }
        boolean frozen = onFinalStateSent != null;
        boolean withFigures = frozen || isSampleDue || wantsFigures(lockLoop.nowNanos());
        lockLoop.execute(() -> readOnLockLoop(withFigures, frozen));
    }

    private Map<Key, Integer> watchedQueues() {
        Map<Key, Integer> limits = new HashMap<>();
        subscribers.values().forEach(subscriber -> subscriber
                .watchedQueues()
                .forEach((key, limit) -> limits.merge(key, limit, Math::max)));
        return limits;
    }

    private boolean wantsFigures(long nowNanos) {
        return subscribers.values().stream().anyMatch(subscriber -> subscriber.wantsFigures(nowNanos));
    }

    private void readOnLockLoop(boolean withFigures, boolean frozen) {
        RowBatch batch = feed.take();
        NodeFigures.Builder read = withFigures ? figures.read() : null;
        try {
            observersLoop.execute(() -> serve(batch.withVanished(mirror.keys()), read, frozen));
        } catch (RejectedExecutionException _) {
            // The port was closed while the state was read for it: nobody is left to be served.
        }
    }

    private void serve(RowBatch batch, NodeFigures.@Nullable Builder read, boolean frozen) {
        asked = false;
        // Of an earlier epoch: read before the feed began anew, for a mirror that is no more.
        if (isIdle() || batch.epoch() != epoch) {
            return;
        }
        servedNanos = lockLoop.nowNanos();
        if (history != null) {
            history.note(batch, servedNanos);
        }
        mirror.apply(batch);
        noteChanges(batch);
        if (history != null && read != null && batch.complete() && history.isDue(servedNanos)) {
            addCounts(read, servedNanos);
            history.sample(read.setClock(clock()).build());
        }
        if (read != null && mirror.isComplete() && !frozen && wantsFigures(servedNanos)) {
            sendFigures(read, servedNanos);
        }
        subscribers.values().forEach(subscriber -> subscriber.tick(servedNanos, HEARTBEAT_NANOS * 3 / 4));
        if (!batch.complete()) {
            tick();
        } else if (frozen && read != null) {
            addCounts(read, servedNanos);
            subscribers.values().forEach(subscriber -> subscriber.confirmFinalState(read));
            reportFinalStateSent();
        }
    }

    private void noteChanges(RowBatch batch) {
        batch.changed().forEach(row -> changed(row.key()));
        batch.gone().forEach(this::changed);
        // A holder whose connection closed or was found is shown so, though nothing changed in the table.
        for (Key key : mirror.heldBy(batch.closed(), names.series().takeChanged())) {
            changed(key);
            if (history != null) {
                history.changed(key);
            }
        }
    }

    private void changed(Key key) {
        subscribers.values().forEach(subscriber -> subscriber.state.changed(key));
    }

    private void addCounts(NodeFigures.Builder read, long nowNanos) {
        HoldingCounts counts = HoldingCounts.of(mirror.rows(), nowNanos);
        read.setHeld(counts.held())
                .setExpired(counts.expired())
                .setObservers(subscribers.size())
                .setHistoryMillis(history == null ? 0 : history.writer().ageMillis(nowNanos))
                .setChanges(mirror.changes());
    }

    private void sendFigures(NodeFigures.Builder read, long nowNanos) {
        addCounts(read, nowNanos);
        for (Subscriber subscriber : subscribers.values()) {
            if (subscriber.wantsFigures(nowNanos)) {
                subscriber.sendFigures(read, nowNanos);
            }
        }
    }
}
