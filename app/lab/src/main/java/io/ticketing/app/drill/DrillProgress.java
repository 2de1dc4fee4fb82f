package io.ticketing.app.drill;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A drill as it goes: its phase and its instants so far. Written by the drill's thread, read by any. */
final class DrillProgress {
    private final long startNanos;
    private final Load load;
    private final NodesSeen nodes;
    private volatile DrillPhase phase = DrillPhase.LOAD;
    private volatile @Nullable Injection injection;
    private volatile OptionalLong undoneNanos = OptionalLong.empty();

    DrillProgress(long startNanos, Load load, NodesSeen nodes) {
        this.startNanos = startNanos;
        this.load = load;
        this.nodes = nodes;
    }

    void enter(DrillPhase next) {
        phase = next;
    }

    void begun(Injection fault) {
        injection = fault;
        phase = DrillPhase.FAULT;
    }

    void undone(long atNanos) {
        undoneNanos = OptionalLong.of(atNanos);
        phase = DrillPhase.UNDONE;
    }

    DrillMoment moment(long nowNanos) {
        Injection fault = injection;
        return new DrillMoment(
                phase,
                millis(nowNanos),
                load.grants(),
                fault == null ? OptionalLong.empty() : OptionalLong.of(millis(fault.atNanos())),
                undoneNanos.isPresent() ? OptionalLong.of(millis(undoneNanos.getAsLong())) : OptionalLong.empty(),
                fault == null ? OptionalLong.empty() : newLeaderMillis(fault),
                nodes.nodes(nowNanos));
    }

    private OptionalLong newLeaderMillis(Injection fault) {
        return nodes.changes().stream()
                .filter(change -> change.atNanos() > fault.atNanos())
                .mapToLong(change -> millis(change.atNanos()))
                .findFirst();
    }

    private long millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos - startNanos);
    }
}
