package io.ticketing.history;

import io.ticketing.protocol.KeySet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far an order has come: which moves are in it, when the last of them took effect at the earliest, and who holds what
 * then. Immutable.
 *
 * @param base all moves before this one are in it
 * @param done which of those from there on are, counted from there
 * @param timeNanos no later move can take effect earlier
 * @param grants how many grants are in it
 * @param holders who may still hold; one whose lease is over stays until its end must be
 */
record Point(int base, BitSet done, long timeNanos, int grants, List<Holder> holders) {
    static final Point START = new Point(0, new BitSet(), Long.MIN_VALUE, 0, List.of());

    /**
     * A holder.
     *
     * @param endsFrom from when it may end by itself
     */
    record Holder(long token, KeySet keys, long endsFrom) {}

    boolean has(int move) {
        return move < base || done.get(move - base);
    }

    /** Whether the move may come next at no cost: it takes no time, and is in the way of nothing else. */
    boolean isFree(Move move) {
        return move.callNanos() <= timeNanos
                && switch (move.kind()) {
                    case BEGIN -> false;
                    case END -> holderOf(move) != null;
                    case REFUSED -> holderOf(move) == null;
                };
    }

    /** After this move, or null if it cannot come next. */
    @Nullable
    Point after(Move move, int index, long slackNanos) {
        Point next =
                switch (move.kind()) {
                    case BEGIN -> begun(move, slackNanos);
                    case END -> ended(move);
                    case REFUSED -> refused(move);
                };
        return next == null || next.timeNanos > move.returnNanos() ? null : next.with(index);
    }

    private @Nullable Point begun(Move move, long slackNanos) {
        if (move.rank() != grants) {
            return null;
        }
        long time = Math.max(timeNanos, move.callNanos());
        List<Holder> left = new ArrayList<>(holders.size() + 1);
        for (Holder holder : holders) {
            if (Collections.disjoint(holder.keys().keys(), move.keys().keys())) {
                left.add(holder);
            } else {
                time = Math.max(time, holder.endsFrom());
            }
        }
        left.add(new Holder(move.token(), move.keys(), endsFrom(move, time, slackNanos)));
        return new Point(base, done, time, grants + 1, left);
    }

    private static long endsFrom(Move grant, long time, long slackNanos) {
        long lease = ((Request.Acquire) grant.operation().request()).leaseNanos();
        return Math.min(RecordedGrant.saturatingAdd(time, lease - slackNanos), grant.doubtfulFrom());
    }

    private @Nullable Point ended(Move move) {
        Holder holder = holderOf(move);
        return holder == null ? null : without(holder, Math.max(timeNanos, move.callNanos()));
    }

    private Point refused(Move move) {
        long time = Math.max(timeNanos, move.callNanos());
        Holder holder = holderOf(move);
        return holder == null
                ? new Point(base, done, time, grants, holders)
                : without(holder, Math.max(time, holder.endsFrom()));
    }

    @SuppressWarnings("ReferenceEquality") // That very holder is meant.
    private Point without(Holder gone, long time) {
        return new Point(
                base,
                done,
                time,
                grants,
                holders.stream().filter(it -> it != gone).toList());
    }

    private @Nullable Holder holderOf(Move release) {
        for (Holder holder : holders) {
            if (holder.token() == release.token() && holder.keys().equals(release.keys())) {
                return holder;
            }
        }
        return null;
    }

    private Point with(int index) {
        BitSet in = (BitSet) done.clone();
        in.set(index - base);
        int whole = in.nextClearBit(0);
        return new Point(base + whole, in.get(whole, Math.max(whole, in.length())), timeNanos, grants, holders);
    }
}
