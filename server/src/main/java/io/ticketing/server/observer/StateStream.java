package io.ticketing.server.observer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.ticketing.observer.MessageEncoder;
import io.ticketing.observer.ObserverFrames;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.Delta;
import io.ticketing.observer.proto.KeyState;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.SnapshotPart;
import io.ticketing.observer.proto.StateFilter;
import io.ticketing.protocol.Key;
import io.ticketing.server.lock.KeyMap;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Sends the state of the keys to one subscriber: a snapshot in several messages, followed by deltas. While the
 * subscriber is not reading, its changed keys wait in a set. That set contains only keys that are in the lock table or
 * were sent earlier, so a slow subscriber needs bounded memory and gets the newest state when it resumes.
 *
 * <p>The snapshot is sent while the lock table is still being copied, so the subscriber receives the first keys of a
 * large table before the last keys have been read.
 */
final class StateStream {
    private static final int FRAME_KEYS = 1_000;
    /**
     * No more keys are added to a message once it has reached this size. Otherwise long queues of waiters that each ask
     * for many long keys could exceed the protocol's frame limit.
     */
    private static final int FRAME_BYTES = ObserverFrames.MAX_REPLY_BYTES / 4;

    private static final int FRAMES_PER_TICK = 50;
    /**
     * For a subscriber that wants only the first few keys in some order, the minimum interval between two selections of
     * those keys. Each selection scans all keys.
     */
    private static final long WINDOW_EVERY_NANOS = 200_000_000L;
    /**
     * Lengthens the interval between two selections of the first few keys by this much per key in the lock table (2 s
     * for a million keys), so that the thread stays available for other observers.
     */
    private static final long WINDOW_NANOS_PER_KEY = 2_000;

    private final Channel channel;
    private final Mirror mirror;
    private final StateTranslator translator;
    private final Supplier<Clock> clock;
    private final LinkedHashSet<Key> pending = new LinkedHashSet<>();
    private final Set<Key> shown = new HashSet<>();
    /**
     * The keys that have been collected for the snapshot but not sent yet. They come from the lock table's hash
     * partitions below {@link #nextShard}.
     */
    private final ArrayDeque<Key> snapshot = new ArrayDeque<>();

    private int nextShard;
    private Selection selection = new Selection(StateFilter.getDefaultInstance());
    private Map<Key, Integer> watchedQueues = Map.of();
    private Set<Key> windowKeys = Set.of();
    /**
     * Whether the window (the first few keys in the subscriber's order) must be recomputed. Even a key that came and
     * went without being sent may have kept another key out of the window.
     */
    private boolean windowDue;

    private long windowNanosPerKey = WINDOW_NANOS_PER_KEY;
    private long windowChosenNanos;
    private long generation;
    private boolean subscribed;
    private boolean snapshotDue;
    private boolean snapshotRunning;
    private long deltasEveryNanos;
    private long deltaDueNanos;

    StateStream(Channel channel, Mirror mirror, StateTranslator translator, Supplier<Clock> clock) {
        this.channel = channel;
        this.mirror = mirror;
        this.translator = translator;
        this.clock = clock;
    }

    void subscribe(long newGeneration, StateFilter filter, long wantedEveryNanos) {
        unsubscribe();
        generation = newGeneration;
        selection = new Selection(filter);
        deltasEveryNanos = Math.max(selection.isWindow() ? WINDOW_EVERY_NANOS : 0, wantedEveryNanos);
        subscribed = true;
        snapshotDue = true;
    }

    void unsubscribe() {
        subscribed = false;
        snapshotDue = false;
        snapshotRunning = false;
        windowDue = false;
        snapshot.clear();
        nextShard = 0;
        shown.clear();
        pending.clear();
    }

    /** Sets the keys whose waiters are sent too. Each key maps to the maximum number of waiters to send. */
    void watchQueues(Map<Key, Integer> limits) {
        if (subscribed) {
            pending.addAll(watchedQueues.keySet());
            pending.addAll(limits.keySet());
        }
        watchedQueues = limits;
    }

    /**
     * Marks a key as changed. Keys that the snapshot will still cover are ignored, and so are keys that came and went
     * without being sent.
     */
    void changed(Key key) {
        if (!subscribed || snapshotDue) {
            return;
        }
        windowDue |= selection.isWindow();
        if (snapshotRunning && KeyMap.shardOf(key) >= nextShard) {
            return;
        }
        if (mirror.find(key) == null && !shown.contains(key)) {
            pending.remove(key);
        } else {
            pending.add(key);
        }
    }

    /**
     * Makes changes go out as soon as possible from now on, regardless of the update interval that the subscriber asked
     * for.
     */
    void sendWithoutPauses() {
        deltasEveryNanos = 0;
        windowNanosPerKey = 0;
        deltaDueNanos = Long.MIN_VALUE;
    }

    boolean isSubscribed() {
        return subscribed;
    }

    /** Returns the keys that this subscriber may need, apart from the keys whose queues it watches. */
    KeyScope scope() {
        return subscribed ? selection.scope() : KeyScope.NONE;
    }

    /** Returns whether any part of the snapshot remains to be sent. */
    boolean lacksSnapshot() {
        return snapshotDue || snapshotRunning;
    }

    /**
     * Estimates how many keys the subscriber is sent from a table of this size. With a filter, it counts only the keys
     * that have been sent, because filters usually match few keys.
     */
    int sentKeysOf(int keysInAll) {
        return subscribed && selection.isAll() ? keysInAll : shown.size();
    }

    int pendingCount() {
        return pending.size();
    }

    /** Returns whether the subscriber has been sent everything, so that an empty delta would be accurate. */
    boolean isUpToDate() {
        return subscribed && !lacksSnapshot() && !isDeltaDue();
    }

    private boolean isDeltaDue() {
        return windowDue || !pending.isEmpty();
    }

    /** Sends what is due while the channel is writable, and returns whether anything was sent. */
    boolean send(long nowNanos) {
        if (!subscribed || (snapshotDue && !canBeginSnapshot())) {
            return false;
        }
        if (snapshotDue) {
            beginSnapshot(nowNanos);
        }
        return snapshotRunning ? sendSnapshot(nowNanos) : sendDeltas(nowNanos);
    }

    private boolean canBeginSnapshot() {
        return mirror.covers(selection.scope(), watchedQueues.keySet())
                && (mirror.isComplete() || !selection.isWindow());
    }

    private void beginSnapshot(long nowNanos) {
        snapshotDue = false;
        snapshotRunning = true;
        pending.clear();
        if (selection.isWindow()) {
            chooseWindow(nowNanos);
        }
    }

    private boolean belongs(KeySnapshot row, long nowNanos) {
        return watchedQueues.containsKey(row.key())
                || (selection.isWindow() ? windowKeys.contains(row.key()) : selection.matches(row, nowNanos));
    }

    private boolean sendSnapshot(long nowNanos) {
        int frames = 0;
        while (snapshotRunning && frames < FRAMES_PER_TICK && channel.isWritable() && fillPart(nowNanos)) {
            sendPart(nowNanos);
            frames++;
        }
        return frames > 0;
    }

    /**
     * Collects keys for the snapshot's next message, and returns whether that message can be sent: either more keys are
     * waiting than one message takes, or the whole lock table has been copied.
     */
    private boolean fillPart(long nowNanos) {
        while (snapshot.size() <= FRAME_KEYS && nextShard < mirror.shardsRead()) {
            mirror.rows(nextShard++)
                    .filter(row -> belongs(row, nowNanos))
                    .map(KeySnapshot::key)
                    .forEach(snapshot::add);
        }
        return snapshot.size() > FRAME_KEYS || mirror.isComplete();
    }

    private void sendPart(long nowNanos) {
        SnapshotPart.Builder part =
                SnapshotPart.newBuilder().setGeneration(generation).setClock(clock.get());
        int bytes = 0;
        for (int i = 0; i < FRAME_KEYS && bytes < FRAME_BYTES && !snapshot.isEmpty(); i++) {
            KeySnapshot row = mirror.find(snapshot.remove());
            if (row != null) {
                shown.add(row.key());
                KeyState state = translate(row, nowNanos);
                part.addKeys(state);
                bytes += state.getSerializedSize();
            }
        }
        snapshotRunning = !snapshot.isEmpty();
        part.setLast(!snapshotRunning).setKeysInAll(mirror.keysInAll());
        write(ObserverReply.newBuilder().setSnapshot(part));
    }

    private KeyState translate(KeySnapshot row, long nowNanos) {
        return translator.translate(row, watchedQueues.getOrDefault(row.key(), 0), nowNanos);
    }

    private boolean sendDeltas(long nowNanos) {
        if (!isDeltaDue() || nowNanos < deltaDueNanos || !channel.isWritable()) {
            return false;
        }
        deltaDueNanos = nowNanos + deltasEveryNanos;
        if (windowDue && nowNanos - windowChosenNanos >= windowNanosPerKey * mirror.keysInAll()) {
            moveWindow(nowNanos);
        }
        boolean sent = false;
        for (int i = 0; i < FRAMES_PER_TICK && !pending.isEmpty() && channel.isWritable(); i++) {
            sent |= sendDelta(nowNanos);
        }
        return sent;
    }

    /**
     * Recomputes the window (the first few keys in the subscriber's order), and marks the keys that have entered or
     * left it to be sent.
     */
    private void moveWindow(long nowNanos) {
        windowDue = false;
        chooseWindow(nowNanos);
        pending.removeIf(key -> !isInView(key));
        windowKeys.stream().filter(key -> !shown.contains(key)).forEach(pending::add);
        shown.stream().filter(key -> !isInView(key)).forEach(pending::add);
    }

    private void chooseWindow(long nowNanos) {
        windowKeys = selection.window(mirror.rows(), nowNanos);
        windowChosenNanos = nowNanos;
    }

    private boolean isInView(Key key) {
        return windowKeys.contains(key) || watchedQueues.containsKey(key);
    }

    private boolean sendDelta(long nowNanos) {
        Delta.Builder delta = newDelta();
        int bytes = 0;
        for (int i = 0; i < FRAME_KEYS && bytes < FRAME_BYTES && !pending.isEmpty(); i++) {
            bytes += addChange(pending.removeFirst(), delta, nowNanos);
        }
        if (delta.getChangedCount() + delta.getGoneCount() == 0) {
            return false;
        }
        write(ObserverReply.newBuilder().setDelta(delta));
        return true;
    }

    /** Adds the key to the delta as changed or gone, and returns the encoded size of the added state. */
    private int addChange(Key key, Delta.Builder delta, long nowNanos) {
        KeySnapshot row = mirror.find(key);
        if (row != null && belongs(row, nowNanos)) {
            shown.add(key);
            KeyState state = translate(row, nowNanos);
            delta.addChanged(state);
            return state.getSerializedSize();
        }
        if (shown.remove(key)) {
            delta.addGone(MessageEncoder.bytes(key));
        }
        return 0;
    }

    /** Sends an empty delta, which means that nothing has changed. Call it only while {@link #isUpToDate} is true. */
    void sendHeartbeat() {
        write(ObserverReply.newBuilder().setDelta(newDelta()));
    }

    private Delta.Builder newDelta() {
        return Delta.newBuilder()
                .setGeneration(generation)
                .setClock(clock.get())
                .setKeysInAll(mirror.keysInAll())
                .setChanges(mirror.changes());
    }

    /**
     * Writes a frame, and closes the connection if that fails, for example on a full heap. The subscriber could not
     * otherwise detect that it lacks keys.
     */
    private void write(ObserverReply.Builder reply) {
        var _ = channel.writeAndFlush(reply.build()).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }
}
