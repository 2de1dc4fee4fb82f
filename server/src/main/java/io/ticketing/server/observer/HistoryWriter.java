package io.ticketing.server.observer;

import io.netty.channel.Channel;
import io.ticketing.observer.MessageDecoder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.ReadHistory;
import io.ticketing.recording.SignalBlock;
import io.ticketing.recording.SignalEntry;
import io.ticketing.server.history.HistoryStore;
import io.ticketing.server.net.FailureLog;
import java.io.IOException;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Adds sampled keys, events and statistics to the server's history, in the same format in which an observer would have
 * recorded them. It is called on the observer port's thread, and does its work on the history's own thread.
 */
final class HistoryWriter {
    /** If no sample could be stored for this long, readers must show a gap. */
    private static final long GAP_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int MAX_WAITING = 4;

    private final HistoryStore history;
    private final Executor thread;
    private final Signal.Connected welcome;
    private final StateTranslator states;
    private final EventTranslator events;
    private final FailureLog unstored = failureLog("A sample could not be stored, and is missing from the history.");
    private final FailureLog unsent = failureLog("An internal error has ended the sending of the history.");
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicBoolean needsFullState = new AtomicBoolean(true);
    private volatile OptionalLong startNanos = OptionalLong.empty();
    private @Nullable NodeFigures last;
    /**
     * Whether some key changes are missing from the history. Only a new history segment, which starts with all keys,
     * repairs that.
     */
    private boolean lacksChanges;

    HistoryWriter(HistoryStore history, Executor thread, Signal.Connected welcome, ConnectionNames names) {
        this.history = history;
        this.thread = thread;
        this.welcome = welcome;
        this.states = new StateTranslator(names);
        this.events = new EventTranslator(names);
    }

    private static FailureLog failureLog(String consequence) {
        return new FailureLog(LoggerFactory.getLogger(HistoryWriter.class), System::nanoTime, consequence);
    }

    /** Returns whether the history's thread has fallen behind, for example because the disk hangs. */
    boolean isBehind() {
        return waiting.get() >= MAX_WAITING;
    }

    /**
     * Returns whether the next sample must contain all keys because a new history segment is due, and resets that flag.
     */
    boolean takeFullStateRequest() {
        return needsFullState.getAndSet(false);
    }

    /** Returns how far the history goes back, or 0 while it is empty. */
    long ageMillis(long nowNanos) {
        return TimeUnit.NANOSECONDS.toMillis(nowNanos - startNanos.orElse(nowNanos));
    }

    void send(ReadHistory wanted, Channel channel, long nowNanos) {
        Executor sending = step -> thread.execute(() -> {
            try {
                step.run();
            } catch (RuntimeException | Error bug) {
                unsent.report(bug);
                // Otherwise the observer would go on waiting for the rest.
                var _ = channel.close();
            }
        });
        sending.execute(
                () -> new HistoryStream(history, history.select(wanted, nowNanos), channel, sending).sendNext());
    }

    void write(HistorySample sample) {
        thread.execute(() -> {
            try {
                store(sample);
            } catch (IOException | RuntimeException | Error failed) {
                unstored.report(failed);
                requestFullState();
            } finally {
                waiting.decrementAndGet();
            }
        });
        waiting.incrementAndGet();
    }

    /** Requests a new history segment, which starts with all keys, to make up for the key changes in a lost sample. */
    void sampleWasLost() {
        thread.execute(this::requestFullState);
    }

    private void requestFullState() {
        lacksChanges = true;
        needsFullState.set(true);
    }

    private void store(HistorySample sample) throws IOException {
        Clock clock = sample.figures().getClock();
        long nowNanos = clock.getMonotonicNanos();
        boolean followsFailures = lacksChanges
                && sample.all() != null
                && last != null
                && nowNanos - last.getClock().getMonotonicNanos() > GAP_NANOS;
        if (sample.followsGap() || followsFailures) {
            // Readers show a gap where a segment does not begin at the end of the one before.
            last = null;
        }
        if (last == null) {
            beginSegment(sample);
        }
        history.add(SignalBlock.of(false, clock.getWallMillis(), entriesOf(sample)));
        if (lacksChanges || history.isSegmentDue(nowNanos)) {
            beginSegment(sample);
        }
        last = sample.figures();
        needsFullState.set(lacksChanges || history.isSegmentDue(nowNanos));
        startNanos = history.startNanos();
    }

    private void beginSegment(HistorySample sample) throws IOException {
        if (sample.all() != null) {
            Clock clock = sample.figures().getClock();
            List<Signal> signals = List.of(
                    welcome,
                    new Signal.Figures(sample.figures(), clock.getMonotonicNanos()),
                    snapshot(sample.all(), sample.figures()));
            history.add(SignalBlock.of(
                    true,
                    clock.getWallMillis(),
                    signals.stream()
                            .map(signal -> entry(clock.getMonotonicNanos(), signal))
                            .toList()));
            lacksChanges = false;
        }
    }

    /**
     * Converts a sample to history entries. A reader of the history accepts events only from a node whose latest
     * statistics show it as the leader. The events are therefore placed before the sample's statistics if the node was
     * already the leader, and after them otherwise.
     */
    private List<SignalEntry> entriesOf(HistorySample sample) {
        NodeFigures figures = sample.figures();
        long nowNanos = figures.getClock().getMonotonicNanos();
        List<SignalEntry> news = new ArrayList<>();
        news.add(entry(nowNanos, new Signal.Figures(figures, nowNanos)));
        if (last != null && HistorySample.isLeaderOrSingle(last)) {
            long newestNanos = sample.events().isEmpty()
                    ? nowNanos
                    : sample.events().getLast().atNanos();
            long atNanos = Math.min(Math.max(newestNanos, last.getClock().getMonotonicNanos()), nowNanos);
            eventsOf(sample).ifPresent(signal -> news.addFirst(entry(atNanos, signal)));
            if (sample.changed() != null) {
                news.add(entry(
                        nowNanos,
                        new Signal.Delta(
                                keys(sample.changed(), figures.getClock()),
                                sample.gone(),
                                figures.getKeys(),
                                figures.getChanges(),
                                nowNanos)));
            }
        } else {
            if (sample.all() != null) {
                news.add(entry(nowNanos, snapshot(sample.all(), figures)));
            }
            eventsOf(sample).ifPresent(signal -> news.add(entry(nowNanos, signal)));
        }
        return news;
    }

    private Optional<Signal> eventsOf(HistorySample sample) {
        MessageDecoder reader = reader(sample.figures().getClock());
        return sample.events().isEmpty() && sample.missed() == 0
                ? Optional.empty()
                : Optional.of(new Signal.Events(
                        sample.events().stream()
                                .map(events::translate)
                                .map(reader::event)
                                .toList(),
                        sample.missed()));
    }

    private Signal snapshot(List<KeySnapshot> all, NodeFigures figures) {
        return new Signal.Snapshot(
                keys(all, figures.getClock()),
                figures.getKeys(),
                figures.getClock().getMonotonicNanos());
    }

    /**
     * Returns a list that converts each key when it is accessed. Converting all keys at once would put another copy of
     * the lock table on the heap.
     */
    private List<ReportedKey> keys(List<KeySnapshot> rows, Clock clock) {
        MessageDecoder reader = reader(clock);
        return new AbstractList<>() {
            @Override
            public ReportedKey get(int index) {
                return reader.key(states.translate(rows.get(index), 0, clock.getMonotonicNanos()));
            }

            @Override
            public int size() {
                return rows.size();
            }
        };
    }

    private static MessageDecoder reader(Clock clock) {
        return new MessageDecoder(clock, clock.getMonotonicNanos());
    }

    private SignalEntry entry(long atNanos, Signal signal) {
        return new SignalEntry(atNanos, welcome.address(), signal);
    }
}
