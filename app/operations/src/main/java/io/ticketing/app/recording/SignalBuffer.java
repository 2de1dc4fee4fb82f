package io.ticketing.app.recording;

import io.ticketing.app.state.Changes;
import io.ticketing.app.state.Target;
import io.ticketing.app.words.AppProblem;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.SignalEntry;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * What is known of the target that the console looks at and, while it is recorded, what waits to be written. Bounded: where
 * more waits than that, its events are counted as missed, and what is known by now is written in their place. Safe for any
 * thread.
 */
public final class SignalBuffer {
    private final LongSupplier nanoTime;
    private final int limit;
    private final KnownNodes known = new KnownNodes();
    private final ArrayDeque<SignalEntry> held = new ArrayDeque<>();
    private Optional<Target> target = Optional.empty();
    private boolean isHolding;
    private long weight;
    private long missed;

    /** @param limit of keys and events that wait */
    SignalBuffer(LongSupplier nanoTime, int limit) {
        this.nanoTime = nanoTime;
        this.limit = limit;
    }

    /** A session to a node of this target begins. */
    public synchronized void opened(Target next, HostPort node) {
        if (!isTo(next)) {
            target = Optional.of(next);
            known.clear();
            isHolding = false;
        }
    }

    private boolean isTo(Target other) {
        return target.filter(other::equals).isPresent();
    }

    /** It reported this. */
    public synchronized void heard(Target from, HostPort node, Signal signal) {
        if (isTo(from)) {
            known.accept(node, signal);
            hold(new SignalEntry(nanoTime.getAsLong(), node, signal));
        }
    }

    /** From now on it reports no keys: those of before are not those of later. */
    public synchronized void keysEnded(Target from, HostPort node) {
        if (isTo(from)) {
            known.forgetKeys(node);
        }
    }

    /** A session that ended here must not pass for one that goes on and sees nothing new. */
    public synchronized void closed(Target from, HostPort node) {
        heard(from, node, new Signal.Lost(node, AppProblem.of("recording.left"), nanoTime.getAsLong()));
    }

    private void hold(SignalEntry entry) {
        if (isHolding) {
            held.add(entry);
            weight += weightOf(entry.signal());
            if (weight > limit) {
                shed();
            }
        }
    }

    private static int weightOf(Signal signal) {
        Changes changes = Changes.of(signal);
        return 1
                + changes.keys().size()
                + changes.gone().size()
                + changes.events().size();
    }

    /** What is known counts for nothing, so that many keys alone do not shed again and again. */
    private void shed() {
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

    /** Begins to hold what comes, after what is known; returns whose it is, or nothing while nobody is looked at. */
    synchronized Optional<Target> begin() {
        end();
        isHolding = target.isPresent();
        if (isHolding) {
            held.addAll(known.entries(nanoTime.getAsLong()));
        }
        return target;
    }

    /** Holds no more, and forgets what was held. */
    synchronized void end() {
        isHolding = false;
        held.clear();
        weight = 0;
        missed = 0;
    }

    /** The next to be written. */
    synchronized Optional<SignalEntry> take() {
        Optional<SignalEntry> next = Optional.ofNullable(held.poll());
        next.ifPresent(entry -> weight = Math.max(0, weight - weightOf(entry.signal())));
        return next;
    }

    /** Whether the target that was recorded is looked at no more and all of it was taken. */
    synchronized boolean isOver() {
        return !isHolding && held.isEmpty();
    }

    synchronized long missed() {
        return missed;
    }
}
