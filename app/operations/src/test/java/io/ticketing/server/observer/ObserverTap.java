package io.ticketing.server.observer;

import io.ticketing.observer.MessageDecoder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Clock;
import io.ticketing.protocol.Key;
import io.ticketing.server.loop.LockSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Simulates a server's observer port without sockets or threads. It produces statistics, keys and events with the
 * server's own classes, and decodes them with the client's own decoder. It serves one observer, on the thread that
 * processes lock requests.
 */
public final class ObserverTap {
    private final ConnectionNames names = new ConnectionNames();
    private final EventRing ring;
    private final StateTranslator states = new StateTranslator(names);
    private final EventTranslator events = new EventTranslator(names);
    /** The keys that changed, and whether the observer knows an older state of each. */
    private final Map<Key, Boolean> changed = new LinkedHashMap<>();

    private final Mirror mirror = new Mirror(changed::putIfAbsent);
    private final StateFeed feed;
    private final StatisticsSource figures;
    private long nextEvent = 1;

    /** Starts to observe the server whose statistics this source provides. */
    public ObserverTap(StatisticsSource figures) {
        this.figures = figures;
        LockSource loop = figures.loop();
        ring = new EventRing(ObserverHub.RING_EVENTS, loop.connections());
        feed = new StateFeed(loop);
        loop.watch(names);
        loop.watch(ring);
        loop.watch(feed);
    }

    /** Returns the node's statistics, stamped with the decoder's clock. */
    public Signal figures(MessageDecoder reader) {
        return new Signal.Figures(
                figures.read()
                        .setChanges(mirror.changes())
                        .setClock(reader.clock())
                        .build(),
                reader.arrivedNanos());
    }

    /** Returns a snapshot of all keys. Later calls of {@link #delta} return the changes since this snapshot. */
    public Signal snapshot(MessageDecoder reader) {
        feed.activate(KeyScope.ALL);
        read();
        changed.clear();
        return new Signal.Snapshot(
                mirror.rows().map(row -> observed(row, reader)).toList(), mirror.keysInAll(), reader.arrivedNanos());
    }

    /**
     * Returns the keys that changed since the last snapshot or delta. A key that appeared and disappeared in between is
     * left out.
     */
    public Signal.Delta delta(MessageDecoder reader) {
        read();
        List<ReportedKey> rows = new ArrayList<>();
        List<Key> gone = new ArrayList<>();
        changed.forEach((key, wasKnown) -> {
            KeySnapshot row = mirror.find(key);
            if (row != null) {
                rows.add(observed(row, reader));
            } else if (wasKnown) {
                gone.add(key);
            }
        });
        changed.clear();
        return new Signal.Delta(rows, gone, mirror.keysInAll(), mirror.changes(), reader.arrivedNanos());
    }

    /** Returns the events since the last call, if there are any. */
    public Optional<Signal> events(MessageDecoder reader) {
        long missed = Math.max(0, ring.oldest() - nextEvent);
        List<ReportedEvent> read = new ArrayList<>();
        for (nextEvent += missed; nextEvent <= ring.published(); nextEvent++) {
            read.add(reader.event(events.translate(Objects.requireNonNull(ring.read(nextEvent)))));
        }
        return read.isEmpty() ? Optional.empty() : Optional.of(new Signal.Events(read, missed));
    }

    private void read() {
        KeyChangeBatch batch;
        do {
            batch = feed.take();
            mirror.apply(batch);
        } while (!batch.complete());
    }

    private ReportedKey observed(KeySnapshot row, MessageDecoder reader) {
        Clock clock = reader.clock();
        return reader.key(states.translate(row, 0, clock.getMonotonicNanos()));
    }
}
