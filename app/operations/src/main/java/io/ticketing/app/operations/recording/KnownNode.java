package io.ticketing.app.operations.recording;

import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Mode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Accumulates the signals of one node (its keys, statistics and connection changes, as they were received) into the
 * node's current state, and can produce signals that recreate that state.
 */
final class KnownNode {
    private static final Set<Class<? extends Signal>> LINKS = Set.of(
            Signal.Connecting.class, Signal.Silent.class, Signal.Heard.class, Signal.Lost.class, Signal.Refused.class);

    private KeyMirror keys = new KeyMirror();
    /**
     * The newest update of each type (such as statistics or connection status) that describes the node's current state,
     * in order of arrival.
     */
    private final Map<Class<? extends Signal>, Signal> newest = new LinkedHashMap<>();

    private final RecentReports reports = new RecentReports();

    void accept(Signal signal) {
        keys.apply(Changes.of(signal));
        switch (signal) {
            case Signal.Snapshot now -> keep(new Signal.Snapshot(List.of(), now.keysInAll(), now.asOfNanos()));
            // A delta replaces the stored key count and time of the last snapshot, but the snapshot must keep its
            // position in the order of arrival.
            case Signal.Delta now ->
                newest.put(Signal.Snapshot.class, new Signal.Snapshot(List.of(), now.keysInAll(), now.asOfNanos()));
            case Signal.Events _ -> {}
            case Signal.Figures now -> {
                reports.add(now);
                keep(now);
            }
            case Signal.Connected now -> {
                reports.clear();
                keep(now);
            }
            case Signal.Connecting _,
                    Signal.Refused _,
                    Signal.Silent _,
                    Signal.Heard _,
                    Signal.Lost _,
                    Signal.RoundTrip _ -> keep(signal);
        }
    }

    private void keep(Signal signal) {
        if (supersedesLinkState(signal)) {
            newest.keySet().removeAll(LINKS);
        }
        newest.remove(signal.getClass());
        newest.put(signal.getClass(), signal);
    }

    /**
     * Returns whether this update from a node makes the earlier connection statuses (such as "connecting" or "lost")
     * obsolete. Replaying those statuses would make the node appear lost for a moment.
     */
    private boolean supersedesLinkState(Signal signal) {
        return LINKS.contains(signal.getClass())
                || (isOfCluster() ? signal instanceof Signal.Figures : signal instanceof Signal.Snapshot);
    }

    void forgetKeys() {
        keys = new KeyMirror();
        newest.remove(Signal.Snapshot.class);
    }

    boolean isOfCluster() {
        return newest(Signal.Connected.class)
                .filter(connected -> connected.welcome().getMode() == Mode.MODE_CLUSTER)
                .isPresent();
    }

    private <S extends Signal> Optional<S> newest(Class<S> kind) {
        return Optional.ofNullable(newest.get(kind)).map(kind::cast);
    }

    Optional<Signal> welcome() {
        return newest(Signal.Connected.class).map(Function.identity());
    }

    /** Returns a snapshot of all of the node's keys, if they are known. */
    Optional<Signal> snapshot() {
        return newest(Signal.Snapshot.class).map(this::withAllKeys);
    }

    private Signal withAllKeys(Signal.Snapshot head) {
        return new Signal.Snapshot(List.copyOf(keys.all().values()), head.keysInAll(), head.asOfNanos());
    }

    /**
     * Returns the shortest list of updates that recreates this node's state when it is replayed. For a node of a
     * cluster, the list omits the keys.
     */
    List<Signal> signals() {
        List<Signal> signals = new ArrayList<>();
        for (Signal signal : newest.values()) {
            if (signal instanceof Signal.Figures) {
                reports.beforeRates().ifPresent(signals::add);
            }
            if (!(signal instanceof Signal.Snapshot head)) {
                signals.add(signal);
            } else if (!isOfCluster()) {
                signals.add(withAllKeys(head));
            }
        }
        return signals;
    }
}
