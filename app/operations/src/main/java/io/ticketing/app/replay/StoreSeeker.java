package io.ticketing.app.replay;

import io.ticketing.app.recording.Recording;
import io.ticketing.app.recording.RecordingCursor;
import io.ticketing.app.state.Action;
import io.ticketing.app.state.Endpoint;
import io.ticketing.app.state.Store;
import io.ticketing.app.state.Target;
import io.ticketing.app.state.Tokens;
import io.ticketing.client.ConnectionState;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import io.ticketing.recording.SignalEntry;
import java.util.Map;
import java.util.Optional;

/**
 * Brings a store to what was seen at any instant of a recording, by the signals that led there. Used by one thread, which is
 * the store's too.
 */
public final class StoreSeeker {
    private final Recording recording;
    private final long historyNanos;
    private final long mostBytes;
    private final Target target;
    private final Store store = Store.ofCaller(this::nowNanos);
    private RecordingCursor cursor;
    private long nowNanos;
    private long beganNanos;
    private long begunForNanos;

    /**
     * At the beginning. The store has no listeners yet, and nothing was told to it.
     *
     * @param historyNanos for how long what came before an instant is told too
     */
    public StoreSeeker(Recording recording, long historyNanos) {
        this(recording, historyNanos, Long.MAX_VALUE);
    }

    /**
     * The same in less time.
     *
     * @param mostBytes of the file: what is further away than that is not read on the way to an instant
     */
    StoreSeeker(Recording recording, long historyNanos, long mostBytes) {
        recording.requireNodes();
        this.recording = recording;
        this.historyNanos = historyNanos;
        this.mostBytes = mostBytes;
        this.target = targetOf(recording);
        this.nowNanos = recording.startNanos();
        this.cursor = recording.cursorAt(nowNanos, 0, 0);
    }

    /** The server of a recording that has nodes, known by their observer addresses alone. */
    public static Target targetOf(Recording recording) {
        return new Target(
                String.valueOf(recording.path().getFileName()),
                recording.nodes().stream().map(node -> new Endpoint(node, node)).toList(),
                Tokens.NONE);
    }

    /** What the recording feeds. */
    public Store store() {
        return store;
    }

    /** The instant up to which the store was told everything, by the clock of the recording. */
    public long nowNanos() {
        return nowNanos;
    }

    /** The instant from which on the store was told everything. */
    long beganNanos() {
        return beganNanos;
    }

    /**
     * Goes to this instant or, where more than so many events lie before it, a part of the way there.
     *
     * @return whether it has arrived
     * @throws java.io.UncheckedIOException if the file cannot be read any more
     */
    public boolean goTowards(long wantedNanos, int mostEvents) {
        if (isFar(wantedNanos)) {
            beginFor(wantedNanos);
        }
        return playTowards(wantedNanos, mostEvents);
    }

    /** Goes all the way to this instant, and returns the keys as they were shown then. Throws as {@link #goTowards}. */
    public Map<Key, ReportedKey> keysAt(long nanos) {
        goTo(nanos);
        return Map.copyOf(store.keys().all());
    }

    /** Whether {@link #keysAt} this instant are the server's of then, and not older ones or none. Goes there, too. */
    public boolean isSeenAt(long nanos) {
        goTo(Math.min(nanos, recording.endNanos()));
        return nanos <= recording.endNanos() && store.state().link().isLive();
    }

    void goTo(long nanos) {
        boolean hasArrived = false;
        while (!hasArrived) {
            hasArrived = goTowards(nanos, Integer.MAX_VALUE);
        }
    }

    /** Whether beginning anew leads there sooner. */
    private boolean isFar(long wantedNanos) {
        long fromNanos = Math.max(nowNanos, begunForNanos);
        return wantedNanos < nowNanos
                || store.state().target().isEmpty()
                || (wantedNanos > fromNanos && cursorAt(wantedNanos).beginNanos() > fromNanos);
    }

    private RecordingCursor cursorAt(long wantedNanos) {
        return recording.cursorAt(wantedNanos, historyNanos, mostBytes);
    }

    /** The same to an instant ahead, with all that lies between. */
    boolean playTowards(long wantedNanos, int mostEvents) {
        int events = 0;
        Optional<SignalEntry> next = cursor.peek();
        while (events < mostEvents && next.isPresent() && next.get().atNanos() <= wantedNanos) {
            events += eventsIn(next.get());
            tell(next.get());
            cursor.skip();
            next = cursor.peek();
        }
        boolean hasArrived = next.isEmpty() || next.get().atNanos() > wantedNanos;
        nowNanos = hasArrived ? wantedNanos : nowNanos;
        return hasArrived;
    }

    private void beginFor(long wantedNanos) {
        begunForNanos = wantedNanos;
        cursor = cursorAt(wantedNanos);
        nowNanos = cursor.beginNanos();
        beganNanos = nowNanos;
        store.dispatch(new Action.TargetChosen(target, false));
        store.dispatch(new Action.ClientChanged(target, new ConnectionState.Closed()));
    }

    private void tell(SignalEntry entry) {
        nowNanos = Math.max(nowNanos, entry.atNanos());
        store.dispatch(new Action.Observed(target, entry.node(), entry.signal()));
    }

    /** As if the node whose keys are shown had said so just now. */
    void tellSource(Signal signal) {
        store.state().nodes().source().ifPresent(node -> store.dispatch(new Action.Observed(target, node, signal)));
    }

    private static int eventsIn(SignalEntry entry) {
        return entry.signal() instanceof Signal.Events batch ? batch.events().size() : 0;
    }
}
