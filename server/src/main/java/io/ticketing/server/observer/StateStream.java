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
 * One subscriber's key state: a snapshot in parts, then deltas. Keys that changed wait in a set, each once, for as long as
 * the subscriber does not read, and only while they are in the table or on the subscriber's screen; so a slow one costs a
 * bounded set and sees the newest state when it comes back. The snapshot is taken shard by shard, as far as the mirror has been read:
 * the subscriber takes the first keys of a large table while the last are still being read for it.
 */
final class StateStream {
    private static final int FRAME_KEYS = 1_000;
    /** A frame ends with the key that passes this: long queues for sets of long keys would not fit the protocol's limit. */
    private static final int FRAME_BYTES = ObserverFrames.MAX_REPLY_BYTES / 4;

    private static final int FRAMES_A_TICK = 50;
    /** Looking who is among the first few goes over all keys; it is not done more often than this. */
    private static final long WINDOW_EVERY_NANOS = 200_000_000L;
    /** And more rarely in a large table, that the other observers have the thread for most of the time: every 2 s for a million keys. */
    private static final long WINDOW_NANOS_A_KEY = 2_000;

    private final Channel channel;
    private final Mirror mirror;
    private final StateTranslator translator;
    private final Supplier<Clock> clock;
    private final LinkedHashSet<Key> pending = new LinkedHashSet<>();
    private final Set<Key> shown = new HashSet<>();
    /** Taken from the shards below {@link #nextShard}, and not yet sent. */
    private final ArrayDeque<Key> snapshot = new ArrayDeque<>();

    private int nextShard;
    private Selection selection = new Selection(StateFilter.getDefaultInstance());
    private Map<Key, Integer> watchedQueues = Map.of();
    private Set<Key> windowKeys = Set.of();
    /** A key that came and went unseen may have kept another out of the window. */
    private boolean windowDue;

    private long windowNanosAKey = WINDOW_NANOS_A_KEY;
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

    /** With the most waiters to be sent of each. */
    void watchQueues(Map<Key, Integer> limits) {
        if (subscribed) {
            pending.addAll(watchedQueues.keySet());
            pending.addAll(limits.keySet());
        }
        watchedQueues = limits;
    }

    /** A key that came and went unseen is not worth a word, and not an entry; nor is one that the snapshot will have. */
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

    /** Deltas are due as soon as there are any. */
    void sendWithoutPauses() {
        deltasEveryNanos = 0;
        windowNanosAKey = 0;
        deltaDueNanos = Long.MIN_VALUE;
    }

    boolean isSubscribed() {
        return subscribed;
    }

    /** The keys that it may be due, besides those whose queues it watches. */
    KeyScope scope() {
        return subscribed ? selection.scope() : KeyScope.NONE;
    }

    /** Whether some of its snapshot is still to be sent. */
    boolean lacksSnapshot() {
        return snapshotDue || snapshotRunning;
    }

    /** How many keys of a table of this size it is sent: with a filter as many as have passed, since few do as a rule. */
    int sentKeysOf(int keysInAll) {
        return subscribed && selection.isAll() ? keysInAll : shown.size();
    }

    /** Keys that wait to be sent. */
    int pendingCount() {
        return pending.size();
    }

    /** Whether the subscriber has been sent all there is, so that an empty delta tells the truth. */
    boolean isUpToDate() {
        return subscribed && !lacksSnapshot() && !isDeltaDue();
    }

    private boolean isDeltaDue() {
        return windowDue || !pending.isEmpty();
    }

    /** Sends what is due, as far as the subscriber reads. True if something was sent. */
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
        return mirror.follows(selection.scope(), watchedQueues.keySet())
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
                || (selection.isWindow() ? windowKeys.contains(row.key()) : selection.passes(row, nowNanos));
    }

    private boolean sendSnapshot(long nowNanos) {
        int frames = 0;
        while (snapshotRunning && frames < FRAMES_A_TICK && channel.isWritable() && fillPart(nowNanos)) {
            sendPart(nowNanos);
            frames++;
        }
        return frames > 0;
    }

    /** Whether the next part can go: it is full and not the last, or there is no more to come. */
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
        if (windowDue && nowNanos - windowChosenNanos >= windowNanosAKey * mirror.keysInAll()) {
            moveWindow(nowNanos);
        }
        boolean sent = false;
        for (int i = 0; i < FRAMES_A_TICK && !pending.isEmpty() && channel.isWritable(); i++) {
            sent |= sendDelta(nowNanos);
        }
        return sent;
    }

    /** Looks again who is among the first few: those who came and those who left are due as well. */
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

    /** Returns the bytes of the state that it added. */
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

    /** Says that nothing has changed. Only when {@link #isUpToDate}. */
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

    /** A frame that is lost, as to a full heap, must be the last: the subscriber could not tell that it lacks keys. */
    private void write(ObserverReply.Builder reply) {
        var _ = channel.writeAndFlush(reply.build()).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }
}
