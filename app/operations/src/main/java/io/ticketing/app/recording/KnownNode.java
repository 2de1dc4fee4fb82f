package io.ticketing.app.recording;

import io.ticketing.app.state.Changes;
import io.ticketing.app.state.KeyMirror;
import io.ticketing.observer.ObserverSignal;
import io.ticketing.observer.proto.Mode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** What the signals of one node add up to: its state at a moment, and the signals that tell it to who comes later. */
final class KnownNode {
    private static final Set<Class<? extends ObserverSignal>> LINKS = Set.of(
            ObserverSignal.Connecting.class,
            ObserverSignal.Silent.class,
            ObserverSignal.Heard.class,
            ObserverSignal.Lost.class,
            ObserverSignal.Refused.class);

    private KeyMirror keys = new KeyMirror();
    /** The newest of each kind that says something of now, in the order in which they came. */
    private final Map<Class<? extends ObserverSignal>, ObserverSignal> newest = new LinkedHashMap<>();

    private final RecentFigures figures = new RecentFigures();

    /** Takes the next signal of this node. */
    void accept(ObserverSignal signal) {
        keys.apply(Changes.of(signal));
        switch (signal) {
            case ObserverSignal.Snapshot now ->
                keep(new ObserverSignal.Snapshot(List.of(), now.keysInAll(), now.asOfNanos()));
            // It belongs to the snapshot before it, and leaves that in its place.
            case ObserverSignal.Delta now ->
                newest.put(
                        ObserverSignal.Snapshot.class,
                        new ObserverSignal.Snapshot(List.of(), now.keysInAll(), now.asOfNanos()));
            case ObserverSignal.Events _ -> {}
            case ObserverSignal.Figures now -> {
                figures.add(now);
                keep(now);
            }
            case ObserverSignal.Connected now -> {
                figures.clear();
                keep(now);
            }
            case ObserverSignal.Connecting _,
                    ObserverSignal.Refused _,
                    ObserverSignal.Silent _,
                    ObserverSignal.Heard _,
                    ObserverSignal.Lost _,
                    ObserverSignal.RoundTrip _ -> keep(signal);
        }
    }

    private void keep(ObserverSignal signal) {
        if (tellsLink(signal)) {
            newest.keySet().removeAll(LINKS);
        }
        newest.remove(signal.getClass());
        newest.put(signal.getClass(), signal);
    }

    /** What was said of the link before is over; told once more it would have the node lost for a moment. */
    private boolean tellsLink(ObserverSignal signal) {
        return LINKS.contains(signal.getClass())
                || (isOfCluster()
                        ? signal instanceof ObserverSignal.Figures
                        : signal instanceof ObserverSignal.Snapshot);
    }

    void forgetKeys() {
        keys = new KeyMirror();
        newest.remove(ObserverSignal.Snapshot.class);
    }

    boolean isOfCluster() {
        return newest(ObserverSignal.Connected.class)
                .filter(connected -> connected.welcome().getMode() == Mode.MODE_CLUSTER)
                .isPresent();
    }

    private <S extends ObserverSignal> Optional<S> newest(Class<S> kind) {
        return Optional.ofNullable(newest.get(kind)).map(kind::cast);
    }

    Optional<ObserverSignal> welcome() {
        return newest(ObserverSignal.Connected.class).map(Function.identity());
    }

    /** All of its keys, if they are known. */
    Optional<ObserverSignal> snapshot() {
        return newest(ObserverSignal.Snapshot.class).map(this::whole);
    }

    private ObserverSignal whole(ObserverSignal.Snapshot head) {
        return new ObserverSignal.Snapshot(List.copyOf(keys.all().values()), head.keysInAll(), head.asOfNanos());
    }

    /** The shortest list of signals that makes another one of these the same; without the keys for a node of a cluster. */
    List<ObserverSignal> signals() {
        List<ObserverSignal> signals = new ArrayList<>();
        for (ObserverSignal signal : newest.values()) {
            if (signal instanceof ObserverSignal.Figures) {
                figures.beforeRates().ifPresent(signals::add);
            }
            if (!(signal instanceof ObserverSignal.Snapshot head)) {
                signals.add(signal);
            } else if (!isOfCluster()) {
                signals.add(whole(head));
            }
        }
        return signals;
    }
}
