package io.ticketing.app.operations.analysis.findings.generator;

import static io.ticketing.app.operations.analysis.findings.generator.VirtualTime.nanos;

import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.recording.SignalEntry;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The connection to one node, which stalls, breaks and drops events at random, between two clocks that jump. */
final class BadLink {
    private final HostPort node;
    private final Dice dice;
    private final List<SignalEntry> delivered = new ArrayList<>();
    private final Map<Key, ReportedKey> keys = new LinkedHashMap<>();
    private final List<ReportedEvent> unsent = new ArrayList<>();
    private Signal.@Nullable Connected welcome;
    private Trouble trouble = Trouble.NONE;
    private long untilNanos;
    private long missed;

    /** The error of the observer's estimate of the node's clock, which is made anew for each connection. */
    private long errorNanos;

    private enum Trouble {
        NONE,
        STALLED,
        BROKEN,
        DROPPING_EVENTS,
        DELAYING_EVENTS
    }

    private BadLink(HostPort node, Dice dice) {
        this.node = node;
        this.dice = dice;
    }

    /** Returns the signals as they arrive through such connections, on a machine that is suspended now and then. */
    static List<SignalEntry> disturb(List<SignalEntry> signals, Dice dice) {
        Map<HostPort, BadLink> links = new LinkedHashMap<>();
        signals.forEach(entry -> links.computeIfAbsent(entry.node(), node -> new BadLink(node, dice))
                .pass(entry));
        List<SignalEntry> arrived = links.values().stream()
                .flatMap(link -> link.delivered.stream())
                .sorted(Comparator.comparingLong(SignalEntry::atNanos))
                .collect(Collectors.toCollection(ArrayList::new));
        // The monotonic clock has no fixed origin, and may be negative.
        long jumpedNanos = nanos(dice.oneOf(0, -1_050, -1_000_000));
        long wallMillis = 0;
        for (int index = 0; index < arrived.size(); index++) {
            if (dice.chance(1.0 / arrived.size())) {
                jumpedNanos += nanos(dice.scale(1, 200_000));
            }
            if (dice.chance(1.0 / arrived.size())) {
                wallMillis += (long) (dice.oneOf(-1, 1) * dice.scale(1e3, 1e8));
            }
            arrived.set(index, (SignalEntry) shifted(arrived.get(index), jumpedNanos, wallMillis));
        }
        return arrived;
    }

    private void pass(SignalEntry entry) {
        long nowNanos = entry.atNanos();
        if (nowNanos >= untilNanos) {
            endTrouble(nowNanos);
            beginTrouble(nowNanos);
        }
        if (entry.signal() instanceof Signal.Snapshot && trouble == Trouble.NONE && dice.chance(0.5)) {
            // Many keys take a while, and the other nodes' statistics arrive before them.
            trouble = Trouble.STALLED;
            untilNanos = nowNanos + nanos(dice.scale(0.1, 10));
        }
        remember(entry.signal());
        switch (entry.signal()) {
            case Signal.Events events
            when trouble != Trouble.NONE && trouble != Trouble.STALLED -> unsent.addAll(events.events());
            case Signal.Events events -> {
                deliver(nowNanos, new Signal.Events(events.events(), events.missed() + missed));
                missed = 0;
            }
            case Signal other -> {
                if (trouble != Trouble.BROKEN) {
                    deliver(nowNanos, other);
                }
            }
        }
    }

    private void remember(Signal signal) {
        switch (signal) {
            case Signal.Connected connected -> welcome = connected;
            case Signal.Lost _ -> welcome = null;
            case Signal.Snapshot all -> {
                keys.clear();
                all.keys().forEach(key -> keys.put(key.key(), key));
            }
            case Signal.Delta delta -> {
                delta.changed().forEach(key -> keys.put(key.key(), key));
                delta.gone().forEach(keys::remove);
            }
            default -> {}
        }
    }

    private void beginTrouble(long nowNanos) {
        Trouble next = welcome != null && dice.chance(0.3) ? dice.oneOf(List.of(Trouble.values())) : Trouble.NONE;
        if (next == Trouble.BROKEN) {
            deliver(nowNanos, new Signal.Lost(node, Problem.verbatim("reset"), nowNanos));
        } else if (next == Trouble.STALLED && dice.chance(0.5)) {
            deliver(nowNanos, new Signal.Silent(nowNanos));
        }
        trouble = next;
        untilNanos = nowNanos + nanos(dice.scale(0.5, 60));
    }

    private void endTrouble(long nowNanos) {
        Trouble ended = trouble;
        trouble = Trouble.NONE;
        if (ended == Trouble.STALLED && welcome != null) {
            deliver(nowNanos, new Signal.Heard());
        } else if (ended == Trouble.BROKEN && welcome != null) {
            errorNanos = nanos(dice.oneOf(0, -1, 1) * dice.scale(0.001, 10));
            deliver(nowNanos, welcome);
            deliver(nowNanos, new Signal.Snapshot(List.copyOf(keys.values()), keys.size(), nowNanos));
        }
        boolean areKept = ended == Trouble.DELAYING_EVENTS || (ended == Trouble.BROKEN && dice.chance(0.5));
        if (areKept && welcome != null && !unsent.isEmpty()) {
            deliver(nowNanos, new Signal.Events(List.copyOf(unsent), missed));
            missed = 0;
        } else {
            missed += unsent.size();
        }
        unsent.clear();
    }

    private void deliver(long nowNanos, Signal signal) {
        boolean hasServerTimes =
                signal instanceof Signal.Events || signal instanceof Signal.Snapshot || signal instanceof Signal.Delta;
        delivered.add(new SignalEntry(
                trouble == Trouble.STALLED ? untilNanos : nowNanos,
                node,
                hasServerTimes ? (Signal) shifted(signal, errorNanos, 0) : signal));
    }

    /** Moves every instant within a record. Instants are known by their names, so that a new one is moved too. */
    private static Object shifted(Object value, long nanos, long wallMillis) {
        if (nanos == 0 && wallMillis == 0) {
            return value;
        }
        if (value instanceof List<?> list) {
            return list.stream().map(each -> shifted(each, nanos, wallMillis)).toList();
        }
        Shape shape = SHAPES.get(value.getClass());
        if (!shape.hasInstants()) {
            return value;
        }
        try {
            Object[] parts = new Object[shape.components().size()];
            for (int index = 0; index < parts.length; index++) {
                RecordComponent component = shape.components().get(index);
                parts[index] = switch (component.getAccessor().invoke(value)) {
                    case null -> null;
                    case Long instant when isInstant(component) && instant != 0 -> instant + nanos;
                    case Long millis when component.getName().equals("wallMillis") -> millis + wallMillis;
                    case Object other -> shifted(other, nanos, wallMillis);
                };
            }
            return value.getClass().getConstructor(shape.types()).newInstance(parts);
        } catch (ReflectiveOperationException broken) {
            throw new LinkageError(value.getClass() + " cannot be copied.", broken);
        }
    }

    private static boolean isInstant(RecordComponent component) {
        return component.getName().endsWith("Nanos") && !component.getName().equals("roundTripNanos");
    }

    private record Shape(List<RecordComponent> components) {
        boolean hasInstants() {
            return !components.isEmpty();
        }

        Class<?>[] types() {
            return components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
        }
    }

    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            boolean isSignalPart =
                    type == SignalEntry.class || type.getPackage().equals(Signal.class.getPackage());
            return new Shape(type.isRecord() && isSignalPart ? Arrays.asList(type.getRecordComponents()) : List.of());
        }
    };
}
