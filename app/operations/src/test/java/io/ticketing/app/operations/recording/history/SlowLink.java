package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.recording.SignalEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Turns what an observer saw of one node from the start into what a console gets that connects later, over a link that is
 * slow for a while. Like a server, it sends the present keys, then the events that it has kept, and merges changed keys
 * while the link is full.
 */
final class SlowLink {
    private static final long SECOND = 1_000_000_000L;

    private final HostPort node;
    private final Plan plan;
    private final Random random;
    private final List<SignalEntry> arrived = new ArrayList<>();
    private final KeyMirror keys = new KeyMirror();
    private final Set<Key> changed = new LinkedHashSet<>();
    private final Deque<ReportedEvent> events = new ArrayDeque<>();
    private Signal.@Nullable Connected connected;
    private Signal.@Nullable Figures figures;
    private boolean areFiguresDue;
    private boolean isOpen;
    private String serverId = "";
    private long freeNanos;

    /**
     * How a console connects.
     *
     * @param keptEvents how many events the server keeps; older ones are missed
     * @param batchEvents the most events in one message
     * @param batchNanos how long such a message takes at most while the link is slow
     * @param bufferNanos how far the server can write ahead of the link
     */
    record Plan(long openNanos, long quickNanos, int keptEvents, int batchEvents, long batchNanos, long bufferNanos) {
        static Plan random(Random random, long openNanos) {
            return new Plan(
                    openNanos,
                    openNanos + random.nextLong(60 * SECOND),
                    random.nextBoolean() ? Integer.MAX_VALUE : 50 + random.nextInt(2_000),
                    1 + random.nextInt(300),
                    (long) (SECOND * Math.pow(10, random.nextDouble(-2, 1.1))),
                    random.nextBoolean() ? 0 : random.nextLong(10 * SECOND));
        }
    }

    private SlowLink(HostPort node, Plan plan, Random random) {
        this.node = node;
        this.plan = plan;
        this.random = random;
        freeNanos = plan.openNanos();
    }

    /** Returns the node's messages with the instants at which they arrive. */
    static List<SignalEntry> of(HostPort node, List<SignalEntry> all, Plan plan, Random random) {
        SlowLink link = new SlowLink(node, plan, random);
        List<SignalEntry> own =
                all.stream().filter(entry -> entry.node().equals(node)).toList();
        for (int at = 0; at < own.size(); at++) {
            long nowNanos = own.get(at).atNanos();
            if (!link.isOpen && nowNanos >= plan.openNanos()) {
                link.open(own.get(Math.max(0, at - 1)).atNanos());
            }
            link.take(own.get(at).signal(), nowNanos);
            if (link.isOpen && (at + 1 == own.size() || own.get(at + 1).atNanos() != nowNanos)) {
                link.sendRound(nowNanos);
            }
        }
        return link.arrived;
    }

    private void open(long madeNanos) {
        isOpen = true;
        while (events.size() > plan.keptEvents()) {
            events.removeFirst();
        }
        changed.clear();
        send(new Signal.Connecting(node, 1), 0);
        if (connected != null && figures != null) {
            send(connected, 0);
            send(figures, 0);
            if (keys.isRead()) {
                // In a cluster, the console first has to learn who leads.
                long nowNanos = Math.max(madeNanos, plan.openNanos());
                send(
                        new Signal.Snapshot(
                                List.copyOf(keys.all().values()), keys.all().size(), nowNanos),
                        1);
            }
        }
    }

    private void take(Signal signal, long nowNanos) {
        keys.apply(signal instanceof Signal.Lost ? Changes.allGone() : Changes.of(signal));
        switch (signal) {
            case Signal.Events batch -> events.addAll(batch.events());
            case Signal.Figures next -> {
                figures = next;
                areFiguresDue = isOpen;
            }
            case Signal.Delta delta
            when !delta.changed().isEmpty() || !delta.gone().isEmpty() -> {
                delta.changed().forEach(state -> changed.add(state.key()));
                changed.addAll(delta.gone());
            }
            case Signal.Delta heartbeat -> {
                if (isOpen && events.isEmpty() && changed.isEmpty() && hasRoom(nowNanos)) {
                    sendAt(nowNanos, heartbeat, 0);
                }
            }
            default -> takeNewsOfConnection(signal, nowNanos);
        }
    }

    private void takeNewsOfConnection(Signal signal, long nowNanos) {
        if (signal instanceof Signal.Connected next) {
            connected = next;
            if (!serverId.equals(next.welcome().getServerId())) {
                events.clear();
            }
            serverId = next.welcome().getServerId();
        } else if (signal instanceof Signal.Lost) {
            connected = null;
            figures = null;
        }
        changed.clear();
        if (isOpen) {
            sendFigures(nowNanos);
            sendAt(nowNanos, signal, 0);
        }
    }

    private boolean hasRoom(long nowNanos) {
        return freeNanos - nowNanos <= plan.bufferNanos();
    }

    private void sendRound(long nowNanos) {
        if (connected == null || !hasRoom(nowNanos)) {
            return;
        }
        sendFigures(nowNanos);
        if (!changed.isEmpty()) {
            List<ReportedKey> there = changed.stream()
                    .map(keys.all()::get)
                    .filter(Objects::nonNull)
                    .toList();
            List<Key> gone =
                    changed.stream().filter(key -> !keys.all().containsKey(key)).toList();
            sendAt(nowNanos, new Signal.Delta(there, gone, keys.all().size(), 0, nowNanos), 0);
            changed.clear();
        }
        while (!events.isEmpty() && keys.isRead() && hasRoom(nowNanos)) {
            sendBatch(nowNanos);
        }
    }

    private void sendFigures(long nowNanos) {
        if (areFiguresDue && figures != null) {
            sendAt(nowNanos, figures, 0);
        }
        areFiguresDue = false;
    }

    private void sendBatch(long nowNanos) {
        int missed = Math.max(0, events.size() - plan.keptEvents());
        IntStream.range(0, missed).forEach(_ -> events.removeFirst());
        List<ReportedEvent> batch = new ArrayList<>();
        while (!events.isEmpty() && batch.size() < plan.batchEvents()) {
            batch.add(events.removeFirst());
        }
        boolean isSlow = Math.max(nowNanos, freeNanos) < plan.quickNanos();
        long takesNanos = isSlow ? random.nextLong(plan.batchNanos()) * batch.size() / plan.batchEvents() : 0;
        // The console hears nothing of a link that stalls, and something of one that trickles.
        if (takesNanos > 2 * SECOND && random.nextBoolean()) {
            sendAt(nowNanos, new Signal.Silent(Math.max(nowNanos, freeNanos)), 2 * SECOND);
            send(new Signal.Heard(), takesNanos - 2 * SECOND);
            takesNanos = 0;
        }
        sendAt(nowNanos, new Signal.Events(batch, missed), takesNanos);
    }

    private void sendAt(long nowNanos, Signal signal, long takesNanos) {
        freeNanos = Math.max(freeNanos, nowNanos);
        send(signal, takesNanos);
    }

    private void send(Signal signal, long takesNanos) {
        freeNanos += takesNanos;
        arrived.add(new SignalEntry(freeNanos, node, signal));
    }
}
