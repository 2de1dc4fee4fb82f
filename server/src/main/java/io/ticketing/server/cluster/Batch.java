package io.ticketing.server.cluster;

import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.replica.Decision;
import io.ticketing.server.replica.Decision.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the leader decided and has not published: its decisions go into one log entry, its effects wait for that. */
final class Batch {
    /** Ratis refuses entries above 4 MB, and the leader that proposed one steps down. So many of the longest keys take 1.3 MB. */
    static final int FULL_KEYS = 8_192;

    private final List<Happened> effects = new ArrayList<>();
    private final List<Decision> decisions = new ArrayList<>();
    private int answers;
    private int ofWaiters;
    private int decidedKeys;

    /** An effect and when it happened at the leader. */
    record Happened(Effect effect, long atNanos) {}

    void add(Effect effect, long atNanos) {
        effects.add(new Happened(effect, atNanos));
        decisionOf(effect).ifPresent(this::decide);
        answers += effect instanceof Effect.Reply ? 1 : 0;
        ofWaiters += isOfWaiter(effect) ? 1 : 0;
    }

    /** Whether a wait begins by it, or ends without a grant. */
    static boolean isOfWaiter(Effect effect) {
        return switch (effect) {
            case Effect.Queued _, Effect.WaiterDropped _ -> true;
            case Effect.TimedOut timedOut -> timedOut.row() == MatrixRow.A4;
            case Effect.Granted _,
                    Effect.Released _,
                    Effect.Expired _,
                    Effect.GrantReturned _,
                    Effect.Busy _,
                    Effect.NotCurrent _,
                    Effect.OtherKeySet _,
                    Effect.Lapsed _ -> false;
        };
    }

    private void decide(Decision decision) {
        decisions.add(decision);
        decidedKeys += decision.keys().size();
    }

    private static Optional<Decision> decisionOf(Effect effect) {
        return switch (effect) {
            case Effect.Granted granted ->
                Optional.of(new Decision.Granted(
                        granted.keys(), granted.fencingToken(), granted.owner(), granted.leaseNanos()));
            case Effect.Released released ->
                Optional.of(new Decision.Ended(released.keys(), released.fencingToken(), Cause.RELEASED));
            case Effect.Expired expired ->
                Optional.of(new Decision.Ended(expired.keys(), expired.fencingToken(), Cause.EXPIRED));
            case Effect.GrantReturned returned ->
                Optional.of(new Decision.Ended(returned.keys(), returned.fencingToken(), Cause.RETURNED));
            case Effect.Queued _,
                    Effect.TimedOut _,
                    Effect.Busy _,
                    Effect.NotCurrent _,
                    Effect.OtherKeySet _,
                    Effect.Lapsed _,
                    Effect.WaiterDropped _ -> Optional.empty();
        };
    }

    /**
     * Whether it must have its place in the log: it decides something, or answers somebody. A refusal decides nothing, but
     * a leader that was deposed and does not know it yet must not speak for the state as it was.
     */
    boolean needsLog() {
        return answers > 0 || !decisions.isEmpty();
    }

    boolean isEmpty() {
        return effects.isEmpty();
    }

    /** Whether what is decided next belongs into another log entry. */
    boolean isFull() {
        return decidedKeys >= FULL_KEYS;
    }

    int answers() {
        return answers;
    }

    int size() {
        return effects.size();
    }

    /** How many of its effects are {@linkplain #isOfWaiter of waiters}. */
    int ofWaiters() {
        return ofWaiters;
    }

    List<Happened> effects() {
        return effects;
    }

    List<Decision> decisions() {
        return decisions;
    }
}
