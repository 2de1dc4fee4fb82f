package io.ticketing.server.cluster;

import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.lock.CommittedState;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Grantee;
import io.ticketing.server.replica.Decision;
import io.ticketing.server.replica.Decision.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A group of effects that the leader has not published yet. The changes of holder among them go into one log entry, and
 * the effects are published when that entry has been applied, unless {@link WriteBehind} allows it earlier.
 */
final class Batch {
    /**
     * A batch is full when the grants that it starts or ends cover this many keys, which take 2.3 MB with the longest keys
     * and clients. Ratis rejects entries above 4 MB, and a leader that proposes such an entry steps down.
     */
    static final int FULL_KEYS = 8_192;

    private final List<TimedEffect> effects = new ArrayList<>();
    private final List<Decision> decisions = new ArrayList<>();
    private int answers;
    private int waiterEffects;
    private int decidedKeys;
    private long shortestLeaseNanos = Long.MAX_VALUE;
    private long horizonNanos;
    private long proposedNanos;
    private boolean isEarly;
    private boolean isConfirmed;
    private CommittedState.@Nullable Mark end;

    /** A result of a lock command, and the time at which it happened on the leader. */
    record TimedEffect(Effect effect, long atNanos) {}

    /** Adds an effect. {@code grantee} is the client to store with a grant, or null. */
    void add(Effect effect, @Nullable Grantee grantee, long atNanos) {
        effects.add(new TimedEffect(effect, atNanos));
        decisionOf(effect, grantee).ifPresent(this::decide);
        answers += effect instanceof Effect.Reply ? 1 : 0;
        waiterEffects += isWaiterEffect(effect) ? 1 : 0;
        if (effect instanceof Effect.Granted grant) {
            shortestLeaseNanos = Math.min(shortestLeaseNanos, grant.leaseNanos());
        }
    }

    void needHorizon(long nanos) {
        horizonNanos = Math.max(horizonNanos, nanos);
    }

    /** Returns the lease that the log's horizon must cover before this batch may be published early. */
    long horizonNanos() {
        return horizonNanos;
    }

    /** Records that the batch is published without waiting for the log, so that its leases start now. */
    void publishEarlyAt(long nanos) {
        proposedNanos = nanos;
        isEarly = true;
    }

    boolean isEarly() {
        return isEarly;
    }

    /** Records the state of the lock table after the batch's last effect. */
    void endAt(CommittedState.Mark mark) {
        end = mark;
    }

    /** Returns the state of the lock table after the batch's last effect. The batch must be complete. */
    CommittedState.Mark end() {
        return Objects.requireNonNull(end);
    }

    void proposedAt(long nanos) {
        proposedNanos = nanos;
    }

    /** Returns when the batch was proposed. On no node can one of its leases have started earlier. */
    long proposedNanos() {
        return proposedNanos;
    }

    /** Returns whether a quarter of one of the batch's leases has passed since the proposal. */
    boolean isSlowAt(long nowNanos) {
        return nowNanos - proposedNanos > shortestLeaseNanos / 4;
    }

    /** Records that no other leader had been elected when this node applied the batch. */
    void confirm() {
        isConfirmed = true;
    }

    boolean isConfirmed() {
        return isConfirmed;
    }

    void forEachReply(Consumer<Effect.Reply> action) {
        for (TimedEffect effect : effects) {
            if (effect.effect() instanceof Effect.Reply reply) {
                action.accept(reply);
            }
        }
    }

    /** Returns whether the effect queues a waiter, or removes a waiter without granting it the lock. */
    static boolean isWaiterEffect(Effect effect) {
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

    private static Optional<Decision> decisionOf(Effect effect, @Nullable Grantee grantee) {
        return switch (effect) {
            case Effect.Granted granted ->
                Optional.of(new Decision.Granted(
                        granted.keys(), granted.fencingToken(), granted.owner(), granted.leaseNanos(), grantee));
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
     * Returns whether the batch must go through the Raft log, because it contains a change of holder or a reply. A
     * refusal changes no state, but it still needs the log: a leader that has been deposed without knowing it must not
     * answer from stale state.
     */
    boolean needsLog() {
        return answers > 0 || !decisions.isEmpty();
    }

    boolean isEmpty() {
        return effects.isEmpty();
    }

    /**
     * Returns whether this batch has reached its size limit, so that further changes of holder must go into the next
     * log entry.
     */
    boolean isFull() {
        return decidedKeys >= FULL_KEYS;
    }

    int decidedKeys() {
        return decidedKeys;
    }

    int answers() {
        return answers;
    }

    int size() {
        return effects.size();
    }

    /** Returns how many results in this batch queue a waiter, or remove a waiter without granting it the lock. */
    int waiterEffects() {
        return waiterEffects;
    }

    List<TimedEffect> effects() {
        return effects;
    }

    List<Decision> decisions() {
        return decisions;
    }
}
