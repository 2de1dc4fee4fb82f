package io.ticketing.server.raft;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Learns for how long a living leader falls silent, as on an overloaded machine or behind a slow network. It starts to
 * learn only when this node has given up on such a leader, and it overlooks one silence, so that a single hiccup does
 * not slow down the next failover. This class is thread-safe.
 */
final class LeaderSilences {
    /** A leader that is silent for longer is not slow but away, and is better replaced. */
    static final long LONGEST_NANOS = TimeUnit.MILLISECONDS.toNanos(2_500);

    static final long MEMORY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final long shortestNanos;
    /** The oldest comes first. Each lasts at least {@link #shortestNanos}, which bounds their number. */
    private final Deque<Silence> recent = new ArrayDeque<>();

    private @Nullable Contact last;
    private @Nullable Contact replaced;

    /** The last message from or to the leader at this slot. */
    record Contact(int slot, long nanos) {}

    private record Silence(long endNanos, long nanos) {}

    /**
     * Creates a memory without silences.
     *
     * @param shortestNanos the configured minimum of the election timeout, below which a silence does no harm
     */
    LeaderSilences(long shortestNanos) {
        this.shortestNanos = shortestNanos;
    }

    /**
     * Notes a message from a leader.
     *
     * @param isFollowed whether this node took the sender for its leader just before
     */
    synchronized void heard(int slot, boolean isFollowed, long nowNanos) {
        Contact before = last;
        last = new Contact(slot, nowNanos);
        if (before == null || nowNanos - before.nanos() < shortestNanos) {
            return;
        }
        forgetOld(nowNanos);
        if (before.slot() != slot) {
            replaced = before;
        } else if (!isFollowed || !recent.isEmpty()) {
            answered(before, nowNanos);
        }
    }

    /** Notes this node's answer to its leader. The time that it took to write is not the leader's silence. */
    synchronized void acknowledged(long nowNanos) {
        if (last != null) {
            last = new Contact(last.slot(), nowNanos);
        }
    }

    /** Returns, only once, a leader that was replaced after a silence. If it is alive, call {@link #answered}. */
    synchronized Optional<Contact> takeReplaced() {
        Optional<Contact> taken = Optional.ofNullable(replaced);
        replaced = null;
        return taken;
    }

    /** Notes that the silence after this contact has ended. */
    synchronized void answered(Contact before, long nowNanos) {
        long nanos = nowNanos - before.nanos();
        if (nanos <= LONGEST_NANOS) {
            recent.addLast(new Silence(nowNanos, nanos));
        }
    }

    /** Returns the length of the second longest recent silence, or 0. */
    synchronized long expectedNanos(long nowNanos) {
        forgetOld(nowNanos);
        return recent.stream()
                .map(Silence::nanos)
                .sorted(Comparator.reverseOrder())
                .skip(1)
                .findFirst()
                .orElse(0L);
    }

    private void forgetOld(long nowNanos) {
        while (!recent.isEmpty() && nowNanos - recent.getFirst().endNanos() > MEMORY_NANOS) {
            recent.removeFirst();
        }
    }
}
