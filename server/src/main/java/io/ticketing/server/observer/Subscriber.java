package io.ticketing.server.observer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.Pong;
import io.ticketing.observer.proto.Role;
import io.ticketing.observer.proto.Subscribe;
import io.ticketing.observer.proto.WatchQueues;
import io.ticketing.protocol.Key;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The subscriptions of one observer that has completed the handshake. Use it only on the observer port's thread. */
final class Subscriber {
    static final int DEFAULT_QUEUE_LIMIT = 200;
    static final int MAX_QUEUE_LIMIT = 1_000;
    static final int MAX_WATCHED_QUEUES = 64;
    private static final long NANOS_PER_MILLI = 1_000_000L;

    final StateStream state;
    final EventStream events;
    final Channel channel;
    final boolean isBuiltIn;
    private final Supplier<Clock> clock;
    private final BooleanSupplier lacksJournal;
    private Map<Key, Integer> watchedQueues = Map.of();
    private long figuresEveryNanos;
    private long figuresDueNanos;
    private long lastSentNanos;
    private @Nullable ChannelFuture finalFigures;

    Subscriber(
            Channel channel,
            boolean isBuiltIn,
            Mirror mirror,
            EventRing ring,
            ConnectionNames names,
            Supplier<Clock> clock,
            BooleanSupplier lacksJournal) {
        this.channel = channel;
        this.isBuiltIn = isBuiltIn;
        this.clock = clock;
        this.lacksJournal = lacksJournal;
        this.state = new StateStream(channel, mirror, new StateTranslator(names), clock);
        this.events = new EventStream(channel, ring, clock);
    }

    void subscribe(Subscribe wanted) {
        if (wanted.hasState()) {
            state.subscribe(wanted.getGeneration(), wanted.getState(), nanos(wanted.getDeltasEveryMillis()));
        } else {
            state.unsubscribe();
        }
        if (wanted.hasEvents()) {
            events.subscribe(wanted.getGeneration(), wanted.getEvents());
        } else {
            events.unsubscribe();
        }
        figuresEveryNanos = nanos(wanted.getFiguresEveryMillis());
        figuresDueNanos = 0;
    }

    private static long nanos(int unsignedMillis) {
        return Integer.toUnsignedLong(unsignedMillis) * NANOS_PER_MILLI;
    }

    void watchQueues(WatchQueues wanted) {
        int limit = queueLimit(wanted.getLimit());
        Map<Key, Integer> limits = new LinkedHashMap<>();
        wanted.getKeysList().stream().limit(MAX_WATCHED_QUEUES).forEach(bytes -> {
            Key key = Key.adopt(bytes.toByteArray());
            if (key != null) {
                limits.put(key, limit);
            }
        });
        watchedQueues = limits;
        state.watchQueues(limits);
    }

    private static int queueLimit(int unsignedWanted) {
        return unsignedWanted == 0
                ? DEFAULT_QUEUE_LIMIT
                : (int) Math.min(Integer.toUnsignedLong(unsignedWanted), MAX_QUEUE_LIMIT);
    }

    Map<Key, Integer> watchedQueues() {
        return watchedQueues;
    }

    boolean wantsStatistics(long nowNanos) {
        return figuresEveryNanos > 0 && nowNanos >= figuresDueNanos && channel.isWritable();
    }

    void sendStatistics(NodeFigures.Builder figures, long nowNanos) {
        figuresDueNanos = nowNanos + figuresEveryNanos;
        var _ = write(figures);
    }

    /**
     * Returns whether the observer subscribes to keys and statistics, and has not yet been told that it has their last
     * state before the server's shutdown.
     */
    boolean lacksFinalState() {
        return state.isSubscribed() && figuresEveryNanos > 0 && (finalFigures == null || !finalFigures.isDone());
    }

    /**
     * Tells the observer, once, that it has the last state before the server's shutdown. It does nothing until all keys
     * have been sent. Call it only when the observers' copy of the lock table equals the frozen table. See
     * {@code docs/observer.md}.
     */
    void confirmFinalState(NodeFigures.Builder figures) {
        if (finalFigures == null && lacksFinalState() && state.isUpToDate()) {
            state.sendHeartbeat();
            finalFigures = write(figures.setRole(Role.ROLE_STOPPED));
        }
    }

    private ChannelFuture write(NodeFigures.Builder figures) {
        return channel.writeAndFlush(ObserverReply.newBuilder()
                .setFigures(figures.setClock(clock.get()))
                .build());
    }

    /**
     * Returns whether skipping a periodic round of sending would make this subscriber miss events or delay its first
     * snapshot.
     */
    boolean needsEveryTick(EventRound round) {
        return state.lacksSnapshot() || events.keepsUp(round);
    }

    /**
     * Sends the keys that are due, and the events if {@code round} is not null. Sends a heartbeat if nothing has been
     * sent for a while.
     */
    void tick(@Nullable EventRound round, long nowNanos, long heartbeatNanos) {
        boolean spoke = state.send(nowNanos);
        // Postpone old events, because reading tens of thousands of them would delay the first snapshot and the
        // journal.
        boolean isPostponed = (state.lacksSnapshot() || lacksJournal.getAsBoolean()) && events.canWait();
        spoke |= round != null && !isPostponed && events.send(round);
        if (spoke) {
            lastSentNanos = nowNanos;
        } else if (nowNanos - lastSentNanos >= heartbeatNanos && channel.isWritable()) {
            sendHeartbeat();
            lastSentNanos = nowNanos;
        }
    }

    /**
     * Sends a heartbeat. It is an empty delta if the subscriber is up to date. Otherwise it is an unsolicited pong,
     * because an empty delta would claim that nothing has changed.
     */
    private void sendHeartbeat() {
        if (state.isUpToDate()) {
            state.sendHeartbeat();
        } else {
            Pong pong = Pong.newBuilder().setClock(clock.get()).build();
            var _ = channel.writeAndFlush(
                    ObserverReply.newBuilder().setPong(pong).build());
        }
    }
}
