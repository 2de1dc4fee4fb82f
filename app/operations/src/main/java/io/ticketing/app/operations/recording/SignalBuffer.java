package io.ticketing.app.operations.recording;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.SignalEntry;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Tracks the current state of the server or cluster that the console is connected to, and remembers how it
 * came about. During a recording, it also
 * buffers the received updates (keys, events, statistics and connection changes) until they are written. When the
 * buffer overflows, its events are counted as missed and its contents are replaced by the current state. This class is
 * thread-safe.
 */
public final class SignalBuffer {
    private final LongSupplier nanoTime;
    private final int limit;
    private final KnownNodes known = new KnownNodes();
    private final ArrayDeque<SignalEntry> held = new ArrayDeque<>();
    private final RecentSignals recent;
    private Optional<Target> target = Optional.empty();
    private boolean isHolding;
    private long weight;
    private long missed;

    /**
     * Creates a buffer.
     *
     * @param limit the maximum number of buffered keys and events, and also of remembered ones
     */
    SignalBuffer(LongSupplier nanoTime, int limit) {
        this.nanoTime = nanoTime;
        this.limit = limit;
        this.recent = new RecentSignals(known, limit);
    }

    /**
     * Called when an observer session with a node opens. If the node belongs to a different server or cluster than
     * before, the state of the previous one is discarded.
     */
    public synchronized void opened(Target next, HostPort node) {
        if (!isTo(next)) {
            target = Optional.of(next);
            known.clear();
            recent.clear();
            isHolding = false;
        }
    }

    private boolean isTo(Target other) {
        return target.filter(other::equals).isPresent();
    }

    /**
     * Called with each update that is received from a node. Updates from a server that the console has left are
     * ignored.
     */
    public synchronized void onSignal(Target from, HostPort node, Signal signal) {
        if (isTo(from)) {
            known.accept(node, signal);
            SignalEntry entry = new SignalEntry(nanoTime.getAsLong(), node, signal);
            recent.add(entry);
            hold(entry);
        }
    }

    /** Returns what the console remembers of this server or cluster, oldest first: an hour at most. */
    public synchronized List<SignalEntry> remembered(Target server) {
        return remembers(server) ? recent.all() : List.of();
    }

    /** Returns the instant at which {@link #remembered} begins, or empty if nothing is remembered. */
    public synchronized OptionalLong rememberedSinceNanos(Target server) {
        return remembers(server) ? recent.startNanos() : OptionalLong.empty();
    }

    private boolean remembers(Target server) {
        return target.filter(server::isSameServerAs).isPresent();
    }

    /** Called when a node's session stops reporting keys. The keys are forgotten, because they would become stale. */
    public synchronized void keysEnded(Target from, HostPort node) {
        if (isTo(from)) {
            known.forgetKeys(node);
        }
    }

    /** Records a closed session as lost, so that a replay does not mistake it for an open session with no activity. */
    public synchronized void closed(Target from, HostPort node) {
        onSignal(from, node, new Signal.Lost(node, AppProblem.of("recording.left"), nanoTime.getAsLong()));
    }

    private void hold(SignalEntry entry) {
        if (isHolding) {
            held.add(entry);
            weight += weightOf(entry.signal());
            if (weight > limit) {
                replaceWithCurrentState();
            }
        }
    }

    static int weightOf(Signal signal) {
        Changes changes = Changes.of(signal);
        return 1
                + changes.keys().size()
                + changes.gone().size()
                + changes.events().size();
    }

    /**
     * Replaces the buffered updates with the current state. That state does not count towards the limit, because a
     * server with many keys would otherwise overflow the buffer again and again.
     */
    private void replaceWithCurrentState() {
        long now = nanoTime.getAsLong();
        Map<HostPort, Long> lost = new HashMap<>();
        for (SignalEntry entry : held) {
            if (entry.signal() instanceof Signal.Events batch) {
                missed += batch.events().size();
                lost.merge(entry.node(), batch.missed() + batch.events().size(), Long::sum);
            }
        }
        held.clear();
        lost.forEach((node, events) -> held.add(new SignalEntry(now, node, new Signal.Events(List.of(), events))));
        held.addAll(known.entries(now));
        weight = 0;
    }

    /**
     * Starts buffering, beginning with the current state. Returns the server or cluster that is recorded, or empty if
     * the console is not connected.
     */
    synchronized Optional<Target> begin() {
        end();
        isHolding = target.isPresent();
        if (isHolding) {
            held.addAll(known.entries(nanoTime.getAsLong()));
        }
        return target;
    }

    /** Stops buffering and discards the buffered updates. */
    synchronized void end() {
        isHolding = false;
        held.clear();
        weight = 0;
        missed = 0;
    }

    /** Removes and returns the next entry to write. */
    synchronized Optional<SignalEntry> take() {
        Optional<SignalEntry> next = Optional.ofNullable(held.poll());
        next.ifPresent(entry -> weight = Math.max(0, weight - weightOf(entry.signal())));
        return next;
    }

    /**
     * Returns whether the console has left the recorded server or cluster, and all buffered updates have been taken for
     * writing.
     */
    synchronized boolean isOver() {
        return !isHolding && held.isEmpty();
    }

    synchronized long missed() {
        return missed;
    }
}
