package io.ticketing.server.observer;

import io.netty.channel.Channel;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Subscribe;
import io.ticketing.observer.proto.WatchQueues;
import io.ticketing.protocol.Key;
import io.ticketing.server.loop.HeapEstimator;
import io.ticketing.server.loop.LockSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the connected observers. It periodically asks the lock table's thread what has changed, with one request at a
 * time, and sends each subscriber what is due. It keeps a copy of the lock table (the mirror) only while a subscriber
 * wants keys. Use it only on the observer port's thread.
 */
final class LiveObservers {
    /**
     * The number of ticks to skip when the server produces events so fast that no observer can receive them all anyway.
     */
    static final int SKIPPED_TICKS = 3;

    private static final long HEARTBEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(ObserverHub.HEARTBEAT_MILLIS);

    /** How often an idle table is read for a built-in monitor. That one is always there, and nobody looks at its screen. */
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(240);

    private final LockSource lockLoop;
    private final StateReader reader;
    private final EventRing ring;
    private final ConnectionNames names;
    private final StateFeed feed;
    private final Mirror mirror = new Mirror((key, _) -> changed(key));
    private final HeapBudget budget;
    private final Map<Channel, Subscriber> subscribers = new LinkedHashMap<>();
    private volatile int observers;
    private boolean isWaitingForLockLoop;
    private KeyScope scope = KeyScope.NONE;
    private boolean areEventsDue;
    private boolean queuesChanged;
    private boolean stopped;
    private int ticksToSkip;
    private long epoch;
    private long newestEvent;
    private long servedNanos;
    private @Nullable Runnable onFinalStateSent;

    LiveObservers(LockSource lockLoop, StateReader reader, EventRing ring, ConnectionNames names, HeapEstimator heap) {
        this.lockLoop = lockLoop;
        this.reader = reader;
        this.ring = ring;
        this.names = names;
        this.feed = new StateFeed(lockLoop);
        this.budget = new HeapBudget(heap, mirror);
    }

    /** Returns the tracker of changed keys, which must be registered as a watcher of the lock table. */
    StateFeed feed() {
        return feed;
    }

    /**
     * Asks the lock table's thread for changes to send to the subscribers, unless this call is skipped because of
     * overload. It is called periodically.
     */
    void tick() {
        reportFinalStateSent();
        if (ticksToSkip > 0) {
            ticksToSkip--;
            newestEvent = ring.published();
        } else if (!canRest()) {
            areEventsDue = true;
            askForSubscribers();
        }
    }

    private boolean canRest() {
        return ring.published() == newestEvent
                && lockLoop.nowNanos() - servedNanos < IDLE_NANOS
                && subscribers.values().stream().allMatch(each -> each.isBuiltIn && !each.state.lacksSnapshot());
    }

    /** Stops polling the lock table for changes. */
    void stop() {
        stopped = true;
    }

    /** Closes every observer's connection, and discards the copy of the lock table. Those that return get all keys anew. */
    void disconnectAll() {
        List<Channel> channels = List.copyOf(subscribers.keySet());
        subscribers.clear();
        observers = 0;
        queuesChanged = true;
        for (Channel channel : channels) {
            var _ = channel.close();
        }
        mirrorIfWanted();
    }

    /** Discards the observers' copy of the lock table after the heap ran out. This method allocates nothing. */
    void dropMirror() {
        mirror.dropRows();
    }

    /**
     * Disconnects the observers that subscribe to keys. They cannot be kept up to date after {@link #dropMirror} has
     * discarded the server's copy of the lock table.
     */
    void refuseObserversOfKeys() {
        subscribers.values().stream()
                .filter(subscriber -> subscriber.state.isSubscribed())
                .toList()
                .forEach(subscriber -> refuse(subscriber, HeapEstimator.EXHAUSTED_BY_SHOWING));
        mirrorIfWanted();
    }

    /**
     * Starts copying the lock table again when the subscribers need a different set of keys. A larger set waits until
     * the current copying has finished, because a stream of new subscribers would otherwise restart the copying
     * forever. A smaller set applies at once, because the keys of a departed subscriber may not fit into the heap.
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

    /**
     * Starts sending the lock table's last state before shutdown, ignoring the subscribers' update intervals. The
     * caller must already have asked for the table to be frozen.
     *
     * @param sent runs at least once, when every observer has that last state
     */
    void sendFinalState(Runnable sent) {
        onFinalStateSent = sent;
        subscribers.values().forEach(subscriber -> subscriber.state.sendWithoutPauses());
    }

    private void reportFinalStateSent() {
        if (onFinalStateSent != null && subscribers.values().stream().noneMatch(Subscriber::lacksFinalState)) {
            onFinalStateSent.run();
        }
    }

    /** Returns the number of observers. Any thread may call this method. */
    int observerCount() {
        return observers;
    }

    int subscriberCount() {
        return subscribers.size();
    }

    /** Returns how many keys wait to be sent to this subscriber, or 0 if the channel is unknown. */
    int pendingOf(Channel channel) {
        Subscriber subscriber = subscribers.get(channel);
        return subscriber == null ? 0 : subscriber.state.pendingCount();
    }

    /**
     * Returns whether the lock table's thread has answered within the last heartbeat interval. If it has not, the
     * observers' data may be stale.
     */
    boolean isAlive() {
        return lockLoop.nowNanos() - servedNanos <= HEARTBEAT_NANOS;
    }

    void welcome(Channel channel, boolean isBuiltIn, BooleanSupplier lacksJournal) {
        if (subscribers.isEmpty()) {
            servedNanos = lockLoop.nowNanos();
        }
        subscribers.put(channel, new Subscriber(channel, isBuiltIn, mirror, ring, names, reader::clock, lacksJournal));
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

    private void askForSubscribers() {
        if (subscribers.isEmpty() || isWaitingForLockLoop || stopped) {
            return;
        }
        if (queuesChanged) {
            Map<Key, Integer> limits = watchedQueues();
            lockLoop.execute(() -> feed.watchQueues(limits));
            queuesChanged = false;
        }
        boolean frozen = onFinalStateSent != null;
        long askedEpoch = epoch;
        reader.read(feed, () -> isWaitingForLockLoop = false, reading -> {
            if (askedEpoch == epoch) {
                serve(reading.batch(), reading.figures(), frozen);
            } else {
                // Copying of the lock table has restarted since this request and will report all keys again, so only
                // the closed connections are needed from this answer.
                mirror.connectionsClosed(reading.batch().closed());
            }
        });
        isWaitingForLockLoop = true;
    }

    private Map<Key, Integer> watchedQueues() {
        Map<Key, Integer> limits = new HashMap<>();
        subscribers
                .values()
                .forEach(subscriber ->
                        subscriber.watchedQueues().forEach((key, limit) -> limits.merge(key, limit, Math::max)));
        return limits;
    }

    private void serve(KeyChangeBatch batch, NodeFigures.Builder read, boolean frozen) {
        servedNanos = lockLoop.nowNanos();
        mirror.apply(batch);
        budget.subscribersToRefuse(subscribers.values()).forEach(this::refuse);
        if (!batch.complete()) {
            // Let the lock table's thread read the next batch of keys while this batch is being sent.
            askForSubscribers();
        }
        if (!frozen) {
            sendStatistics(read, servedNanos);
        }
        EventRound events = areEventsDue ? nextEventRound() : null;
        areEventsDue = false;
        // Iterate over a copy, because a failed write removes the subscriber.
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
            ticksToSkip = SKIPPED_TICKS;
        }
        return round;
    }

    private void changed(Key key) {
        subscribers.values().forEach(subscriber -> subscriber.state.changed(key));
    }

    private void sendStatistics(NodeFigures.Builder read, long nowNanos) {
        for (Subscriber subscriber : subscribers.values()) {
            if (subscriber.wantsStatistics(nowNanos)) {
                subscriber.sendStatistics(read, nowNanos);
            }
        }
    }
}
