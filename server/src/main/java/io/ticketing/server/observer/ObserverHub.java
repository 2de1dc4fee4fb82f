package io.ticketing.server.observer;

import io.netty.channel.Channel;
import io.ticketing.observer.ObserverSignal;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.ReadHistory;
import io.ticketing.observer.proto.Subscribe;
import io.ticketing.observer.proto.WatchQueues;
import io.ticketing.protocol.Key;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.HeapRoom;
import io.ticketing.server.loop.LockService;
import io.ticketing.server.past.PastLimits;
import io.ticketing.server.past.ServerPast;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves the observers. Every tick it asks the lock loop for what changed, one request at a time, keeps a mirror
 * while somebody wants keys, and sends each subscriber what that one is due. The past asks likewise, at its own pace. On the
 * observers' loop only, but for what it hands to the lock loop.
 */
final class ObserverHub {
    /** The least time between two deltas to one observer. */
    static final int TICK_MILLIS = 40;
    /** A server says something at least this often. */
    static final int HEARTBEAT_MILLIS = 1_000;
    /** How many events can be read again. */
    static final int RING_EVENTS = 1 << 16;

    /** So many ticks are left out after one in which the server was too busy for its observers to follow. */
    static final int RESTING_TICKS = 3;

    private static final long HEARTBEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(HEARTBEAT_MILLIS);

    private final Executor observersLoop;
    private final LockService lockLoop;
    private final Clocks clocks;
    private final FiguresSource figures;
    private final EventRing ring;
    private final ConnectionNames names = new ConnectionNames();
    private final StateFeed feed;
    private final Mirror mirror = new Mirror((key, _) -> changed(key));
    private final HeapBudget budget;
    private final Map<Channel, Subscriber> subscribers = new LinkedHashMap<>();
    private volatile int observers;
    private boolean asked;
    private boolean askedForHistory;
    private KeyScope scope = KeyScope.NONE;
    private boolean areEventsDue;
    private boolean queuesChanged;
    private boolean isExhausted;
    private boolean stopped;
    private int restingTicks;
    private long epoch;
    private long newestEvent;
    private long servedNanos;
    private @Nullable Runnable onFinalStateSent;
    private @Nullable PastSampler past;

    ObserverHub(
            Executor observersLoop,
            LockService lockLoop,
            Clocks clocks,
            FiguresSource figures,
            HeapRoom heap,
            int ringEvents) {
        this.observersLoop = observersLoop;
        this.lockLoop = lockLoop;
        this.clocks = clocks;
        this.figures = figures;
        this.budget = new HeapBudget(heap, mirror);
        this.ring = new EventRing(ringEvents);
        this.feed = new StateFeed(lockLoop);
    }

    /** Begins to watch the lock loop; {@link #tick} is to be called every {@link #TICK_MILLIS} from now on. */
    void start() {
        lockLoop.execute(() -> {
            names.beginWith(lockLoop.state());
            lockLoop.watch(names);
            lockLoop.watch(ring);
            lockLoop.watch(feed);
        });
    }

    /** From now on, with or without observers. */
    void keepPast(ServerPast kept, Executor thread, ObserverSignal.Connected welcome, PastLimits limits) {
        past = new PastSampler(lockLoop, ring, new PastWriter(kept, thread, welcome, names), limits);
        StateFeed itsFeed = past.feed();
        lockLoop.execute(() -> lockLoop.watch(itsFeed));
        readAllForPast(itsFeed);
        askForPast();
    }

    private void readAllForPast(StateFeed itsFeed) {
        lockLoop.execute(() -> itsFeed.activate(KeyScope.ALL));
    }

    boolean keepsPast() {
        return past != null;
    }

    void sendPast(Channel channel, ReadHistory wanted) {
        Objects.requireNonNull(past).writer().send(wanted, channel, lockLoop.nowNanos());
    }

    /**
     * Has the table read anew when other keys are wanted. A wider scope waits for the reading that runs, or a stream of newcomers would
     * starve all. A narrower one does not: the keys of who has left may be more than the heap holds.
     */
    private void mirrorIfWanted() {
        KeyScope wanted = subscribers.values().stream()
                .map(subscriber -> subscriber.state.scope())
                .reduce(KeyScope.NONE, KeyScope::with);
        boolean isBeingRead = !scope.equals(KeyScope.NONE) && !mirror.isComplete();
        if (wanted.equals(scope) || (isBeingRead && wanted.includes(scope))) {
            return;
        }
        scope = wanted;
        epoch++;
        queuesChanged = true;
        if (wanted.equals(KeyScope.NONE)) {
            mirror.clear();
            lockLoop.execute(feed::deactivate);
        } else {
            mirror.expectRereading();
            lockLoop.execute(() -> feed.activate(wanted));
        }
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
        if (past != null) {
            past.finish(clock());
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
        if (subscribers.isEmpty()) {
            servedNanos = lockLoop.nowNanos();
        }
        subscribers.put(channel, new Subscriber(channel, mirror, ring, names, this::clock));
        observers = subscribers.size();
    }

    void leave(Channel channel) {
        if (subscribers.remove(channel) == null || stopped) {
            return;
        }
        observers = subscribers.size();
        queuesChanged = true;
        mirrorIfWanted();
    }

    void subscribe(Channel channel, Subscribe wanted) {
        Subscriber subscriber = subscribers.get(channel);
        if (subscriber != null) {
            subscriber.subscribe(wanted);
            mirrorIfWanted();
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
        survivingExhaustion(this::askWhatIsDue);
    }

    /** Netty would log the error and end the ticks, or go on with a mirror that lacks a batch: observers would see what is not so. */
    private void survivingExhaustion(Runnable task) {
        try {
            if (isExhausted) {
                beginAnew();
                isExhausted = false;
            }
            task.run();
        } catch (OutOfMemoryError _) {
            // Nothing here needs memory. What does is tried before each task until it works.
            isExhausted = true;
            mirror.dropRows();
        }
    }

    private void beginAnew() {
        subscribers.values().stream()
                .filter(subscriber -> subscriber.state.isSubscribed())
                .toList()
                .forEach(subscriber -> refuse(subscriber, HeapRoom.EXHAUSTED_BY_SHOWING));
        mirrorIfWanted();
        if (past != null) {
            past.writer().sampleWasLost();
            readAllForPast(past.feed());
        }
    }

    private void askWhatIsDue() {
        reportFinalStateSent();
        Set<Long> series = names.series().takeChanged();
        mirror.seriesChanged(series);
        if (past != null) {
            past.mirror().seriesChanged(series);
        }
        askForPast();
        if (restingTicks > 0) {
            restingTicks--;
            newestEvent = ring.published();
        } else {
            areEventsDue = true;
            askForSubscribers();
        }
    }

    private void askForPast() {
        PastSampler sampler = past;
        if (sampler == null || !sampler.isDue(lockLoop.nowNanos()) || askedForHistory || stopped) {
            return;
        }
        ask(sampler.feed(), () -> askedForHistory = false, reading -> {
            sampler.accept(reading.batch(), reading.figures().build(), reading.newestEvent());
            askForPast();
        });
        askedForHistory = true;
    }

    private void askForSubscribers() {
        if (subscribers.isEmpty() || asked || stopped) {
            return;
        }
        if (queuesChanged) {
            Map<Key, Integer> limits = watchedQueues();
            lockLoop.execute(() -> feed.watchQueues(limits));
            queuesChanged = false;
        }
        boolean frozen = onFinalStateSent != null;
        long askedEpoch = epoch;
        ask(feed, () -> asked = false, reading -> {
            if (askedEpoch == epoch) {
                serve(reading.batch(), reading.figures(), frozen);
            } else {
                // The feed has begun anew, and will tell all else again.
                mirror.connectionsClosed(reading.batch().closed());
            }
        });
        asked = true;
    }

    private Map<Key, Integer> watchedQueues() {
        Map<Key, Integer> limits = new HashMap<>();
        subscribers.values().forEach(subscriber -> subscriber
                .watchedQueues()
                .forEach((key, limit) -> limits.merge(key, limit, Math::max)));
        return limits;
    }

    /** All of one instant of the lock loop, which the figures' clock tells. */
    private record Reading(RowBatch batch, NodeFigures.Builder figures, long newestEvent) {}

    /** Reads on the lock loop, and answers on the observers'. {@code arrived} runs there first, also if there is no memory for the answer. */
    private void ask(StateFeed from, Runnable arrived, Consumer<Reading> answer) {
        lockLoop.execute(() -> {
            RowBatch batch = from.take();
            NodeFigures.Builder read =
                    figures.read().setChanges(batch.changes()).setClock(clock());
            long published = ring.published();
            Runnable answering = () -> answer.accept(new Reading(batch, withOwnFigures(read), published));
            try {
                observersLoop.execute(() -> {
                    arrived.run();
                    survivingExhaustion(answering);
                });
            } catch (RejectedExecutionException _) {
                // The port was closed while the state was read for it: nobody is left to be served.
            }
        });
    }

    private void serve(RowBatch batch, NodeFigures.Builder read, boolean frozen) {
        servedNanos = lockLoop.nowNanos();
        mirror.apply(batch);
        budget.beyond(subscribers.values()).forEach(this::refuse);
        if (!batch.complete()) {
            // The lock loop reads the next while this one is sent.
            askForSubscribers();
        }
        if (!frozen) {
            sendFigures(read, servedNanos);
        }
        EventRound events = areEventsDue ? nextEventRound() : null;
        areEventsDue = false;
        // One that cannot be written to leaves.
        List.copyOf(subscribers.values())
                .forEach(subscriber -> subscriber.tick(events, servedNanos, HEARTBEAT_NANOS * 3 / 4));
        if (frozen && batch.complete() && !batch.isStale()) {
            subscribers.values().forEach(subscriber -> subscriber.confirmFinalState(read));
            reportFinalStateSent();
        }
        mirrorIfWanted();
    }

    private void refuse(Subscriber subscriber, String sentence) {
        leave(subscriber.channel);
        subscriber.channel.pipeline().fireUserEventTriggered(new ObserverConnection.NoMemory(sentence));
    }

    private EventRound nextEventRound() {
        long readers = subscribers.values().stream()
                .filter(subscriber -> subscriber.events.isSubscribed())
                .count();
        EventRound round = new EventRound(ring, new EventTranslator(names), (int) readers, newestEvent);
        newestEvent = round.newest();
        if (round.isOverloaded() && subscribers.values().stream().noneMatch(each -> each.needsEveryTick(round))) {
            restingTicks = RESTING_TICKS;
        }
        return round;
    }

    private void changed(Key key) {
        subscribers.values().forEach(subscriber -> subscriber.state.changed(key));
    }

    private NodeFigures.Builder withOwnFigures(NodeFigures.Builder read) {
        return read.setObservers(subscribers.size())
                .setHistoryMillis(past == null ? 0 : past.writer().ageMillis(lockLoop.nowNanos()));
    }

    private void sendFigures(NodeFigures.Builder read, long nowNanos) {
        for (Subscriber subscriber : subscribers.values()) {
            if (subscriber.wantsFigures(nowNanos)) {
                subscriber.sendFigures(read, nowNanos);
            }
        }
    }
}
