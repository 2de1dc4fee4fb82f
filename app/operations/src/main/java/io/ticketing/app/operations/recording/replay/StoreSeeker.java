package io.ticketing.app.operations.recording.replay;

import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.recording.PastJournal;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.RecordingCursor;
import io.ticketing.app.operations.recording.SilentNodes;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.Outage;
import io.ticketing.app.operations.state.Store;
import io.ticketing.client.ConnectionState;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.recording.SignalEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Rebuilds the console's state at any instant of a recording by replaying the recorded server messages before that
 * instant. Use it from one thread, on which the state is also updated.
 */
public final class StoreSeeker {
    private final Recording recording;
    private final long historyNanos;
    private final long maxBytes;
    private final Target target;
    private final boolean hasOnlyEvents;
    private final Store store = Store.onCallingThread(this::nowNanos);
    private final AuditedReleases audited;
    private SilentNodes silences = new SilentNodes();
    private RecordingCursor cursor;
    private PastJournal.Cursor journal;
    private long nowNanos;
    private long beganNanos;
    private long begunForNanos;
    private boolean hasReadBack;
    private LongConsumer beginListener = _ -> {};

    /**
     * Creates an instance at the start of the recording, with an empty state that has no listeners.
     *
     * @param historyNanos how long a period before an instant is also replayed when seeking to that instant
     */
    public StoreSeeker(Recording recording, long historyNanos) {
        this(recording, historyNanos, Long.MAX_VALUE);
    }

    /**
     * Creates a seeker that limits how much it reads, and so seeks faster.
     *
     * @param maxBytes the approximate maximum number of bytes to replay when seeking to an instant
     */
    StoreSeeker(Recording recording, long historyNanos, long maxBytes) {
        recording.requireNodes();
        this.recording = recording;
        this.historyNanos = historyNanos;
        this.maxBytes = maxBytes;
        this.target = targetOf(recording);
        this.hasOnlyEvents = recording.hasOnlyEvents();
        this.audited = new AuditedReleases(recording);
        this.nowNanos = recording.startNanos();
        this.cursor = recording.cursorAt(nowNanos, 0, 0);
        this.journal = recording.journal().cursor();
    }

    /**
     * Returns connection settings for the nodes of a recording, which must have at least one node. A recording stores
     * only each node's observer address, so that is used as the client address too.
     */
    public static Target targetOf(Recording recording) {
        return targetOf(recording, recording.nodes());
    }

    private static Target targetOf(Recording recording, List<HostPort> nodes) {
        return new Target(
                String.valueOf(recording.path().getFileName()),
                nodes.stream().map(node -> new Endpoint(node, node)).toList(),
                Tokens.NONE);
    }

    public Store store() {
        return store;
    }

    /** Sets who is told, before the store's listeners, that the state is about to be rebuilt for an instant. */
    void onBegin(LongConsumer listener) {
        beginListener = listener;
    }

    /** Returns the instant up to which the recording has been replayed, by the recording's clock. */
    public long nowNanos() {
        return nowNanos;
    }

    /** Returns the instant of the next message, or the end of the recording. */
    long nextNanos() {
        return cursor.peek().map(SignalEntry::atNanos).orElse(recording.endNanos());
    }

    /** Returns the instant from which the recording has been replayed without skipping anything. */
    long beganNanos() {
        return beganNanos;
    }

    /**
     * Seeks to this instant, but stops early after about {@code maxEvents} events.
     *
     * @return whether the instant was reached
     * @throws java.io.UncheckedIOException if the file can no longer be read
     */
    public boolean goTowards(long wantedNanos, int maxEvents) {
        if (isFar(wantedNanos)) {
            beginFor(wantedNanos);
        }
        return playTowards(wantedNanos, maxEvents);
    }

    /** Seeks to this instant, and returns the keys at that time. It throws like {@link #goTowards}. */
    public Map<Key, ReportedKey> keysAt(long nanos) {
        goTo(nanos);
        if (!hasReadBack && beganNanos > recording.startNanos() && store.hasUndatedWaits()) {
            hasReadBack = true;
            StoreSeeker longer = new StoreSeeker(recording, TimeWindow.HOUR.nanos());
            longer.goTo(nanos);
            store.dispatch(new Action.EarlierPartRead(longer.store));
        }
        return Map.copyOf(store.keys().all());
    }

    /**
     * Seeks to this instant, and returns whether the server was being observed then. If it was not, {@link #keysAt}
     * returns stale keys or none.
     */
    public boolean isSeenAt(long nanos) {
        goTo(Math.min(nanos, recording.endNanos()));
        return !hasOnlyEvents
                && nanos <= recording.endNanos()
                && store.state().link().isLive();
    }

    void goTo(long nanos) {
        boolean hasArrived = false;
        while (!hasArrived) {
            hasArrived = goTowards(nanos, Integer.MAX_VALUE);
        }
    }

    /**
     * Returns whether the state must be rebuilt from one of the full snapshots in the recording, because playing on to
     * this instant is impossible or slower.
     */
    private boolean isFar(long wantedNanos) {
        long fromNanos = Math.max(nowNanos, begunForNanos);
        return wantedNanos < nowNanos
                || store.state().target().isEmpty()
                || (wantedNanos > fromNanos && cursorAt(wantedNanos).beginNanos() > fromNanos);
    }

    private RecordingCursor cursorAt(long wantedNanos) {
        return recording.cursorAt(wantedNanos, historyNanos, maxBytes);
    }

    /** Plays forward like {@link #goTowards}, but never skips any recorded messages. */
    boolean playTowards(long wantedNanos, int maxEvents) {
        int events = 0;
        Optional<SignalEntry> next = cursor.peek();
        while (events < maxEvents && next.isPresent() && next.get().atNanos() <= wantedNanos) {
            events += eventsIn(next.get());
            dispatchEntry(next.get());
            cursor.skip();
            next = cursor.peek();
        }
        boolean hasArrived = next.isEmpty() || next.get().atNanos() > wantedNanos;
        nowNanos = hasArrived ? wantedNanos : nowNanos;
        followJournal();
        return hasArrived;
    }

    /** Discards the state, and begins to rebuild it for this instant. */
    void beginFor(long wantedNanos) {
        begunForNanos = wantedNanos;
        hasReadBack = false;
        audited.rewind();
        silences = new SilentNodes();
        cursor = cursorAt(wantedNanos);
        nowNanos = cursor.beginNanos();
        beganNanos = nowNanos;
        beginListener.accept(wantedNanos);
        store.dispatch(new Action.TargetChosen(target, false));
        store.dispatch(new Action.ClientChanged(target, new ConnectionState.Closed()));
        journal = recording.journal().cursor();
        followJournal();
    }

    private void followJournal() {
        Journal shown = store.state().journal();
        Optional<Journal> recorded = journal.advanceTo(nowNanos);
        if (recorded.isPresent()) {
            audited.rewind();
        }
        Journal next = audited.addTo(recorded.orElse(shown), nowNanos);
        if (!next.equals(shown)) {
            store.dispatch(new Action.JournalRead(target, next));
        }
    }

    private void dispatchEntry(SignalEntry entry) {
        nowNanos = Math.max(nowNanos, entry.atNanos());
        if (hasOnlyEvents) {
            store.dispatch(savedEvents(entry));
        } else {
            silences.before(entry, store.state().nodes()).forEach(this::observe);
            observe(entry);
        }
        followJournal();
    }

    /** A file that has only events stores each kind of outage as a lost connection with the outage's message. */
    private Action savedEvents(SignalEntry entry) {
        Optional<Outage> outage = entry.signal() instanceof Signal.Lost lost
                ? Outage.of(lost.problem(), recording.clockReading(entry.atNanos()))
                : Optional.empty();
        return new Action.SavedEventsRead(
                targetOf(recording, List.of(entry.node())), outage.stream().toList(), Changes.of(entry.signal()));
    }

    private void observe(SignalEntry entry) {
        store.dispatch(new Action.Observed(target, entry.node(), entry.signal()));
    }

    /** Applies a message to the state as if the node that supplies the keys had just sent it. */
    void dispatchFromSource(Signal signal) {
        store.state().nodes().source().ifPresent(node -> store.dispatch(new Action.Observed(target, node, signal)));
    }

    private static int eventsIn(SignalEntry entry) {
        return entry.signal() instanceof Signal.Events batch ? batch.events().size() : 0;
    }

    /** Tells a listener of each change from now on, on the thread that seeks. */
    public void listen(Store.Listener listener) {
        var _ = store().listen(listener);
    }
}
