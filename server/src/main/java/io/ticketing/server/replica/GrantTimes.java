package io.ticketing.server.replica;

import io.ticketing.server.lock.InitialHolder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * By when grants had been made, on this node's monotonic clock. Fencing tokens rise with time, so few marks of "all up to this token
 * by then" tell it for any number of holders. They travel as ages, to other nodes and over a restart: no clocks are compared, and
 * time on the way only makes a grant seem younger, so no lease ends early by them. Immutable.
 */
public final class GrantTimes {
    /** Nothing is known. */
    public static final GrantTimes NONE = new GrantTimes(List.of());

    /** Marks are thinned out until a grant may seem younger by this, or by a hundredth of its age if that is more. */
    private static final long FINEST_NANOS = 500_000_000L;

    private static final int MARK_BYTES = 2 * Long.BYTES;
    private static final Comparator<TokenTime> BY_TOKEN =
            (one, other) -> Long.compareUnsigned(one.token(), other.token());

    /** Rising in both token and time. */
    private final List<TokenTime> marks;

    private record TokenTime(long token, long byNanos) {}

    private GrantTimes(List<TokenTime> marks) {
        this.marks = marks;
    }

    /** All grants up to this unsigned token had been made by this instant. */
    public static GrantTimes upTo(long token, long byNanos) {
        return new GrantTimes(List.of(new TokenTime(token, byNanos)));
    }

    /** What these holders tell; none of them seems older by it than it says itself. */
    public static GrantTimes of(List<InitialHolder> holders, long nowNanos) {
        List<TokenTime> marks = new ArrayList<>();
        holders.forEach(held -> marks.add(new TokenTime(held.fencingToken(), held.grantedNanos())));
        marks.sort(BY_TOKEN);
        for (int i = 1; i < marks.size(); i++) {
            marks.set(
                    i,
                    new TokenTime(
                            marks.get(i).token(),
                            Math.max(marks.get(i).byNanos(), marks.get(i - 1).byNanos())));
        }
        return thinned(marks, nowNanos);
    }

    /** What both know together. */
    public GrantTimes with(GrantTimes other, long nowNanos) {
        List<TokenTime> all = new ArrayList<>(marks);
        all.addAll(other.marks);
        all.sort(BY_TOKEN.thenComparing(TokenTime::byNanos, Comparator.reverseOrder()));
        return thinned(all, nowNanos);
    }

    /** From the newest back. The grants of a mark that is left out count from the next newer one. */
    private static GrantTimes thinned(List<TokenTime> byToken, long nowNanos) {
        List<TokenTime> kept = new ArrayList<>();
        for (TokenTime mark : byToken.reversed()) {
            if (!kept.isEmpty() && mark.byNanos() >= kept.getLast().byNanos()) {
                continue;
            }
            if (kept.size() >= 2 && areClose(mark, kept.get(kept.size() - 2), nowNanos)) {
                kept.removeLast();
            }
            kept.add(mark);
        }
        return new GrantTimes(List.copyOf(kept.reversed()));
    }

    private static boolean areClose(TokenTime older, TokenTime newer, long nowNanos) {
        return newer.byNanos() - older.byNanos() <= Math.max(FINEST_NANOS, (nowNanos - newer.byNanos()) / 100);
    }

    /** The holder, granted as early as is known for certain. */
    InitialHolder dated(InitialHolder held) {
        int found = Collections.binarySearch(marks, new TokenTime(held.fencingToken(), 0), BY_TOKEN);
        int next = found >= 0 ? found : -found - 1;
        return next == marks.size() || marks.get(next).byNanos() >= held.grantedNanos()
                ? held
                : new InitialHolder(
                        held.keys(),
                        held.owner(),
                        held.fencingToken(),
                        marks.get(next).byNanos(),
                        held.leaseNanos());
    }

    /** As ages at this instant: for each mark its token and its age in nanoseconds. */
    public byte[] toAges(long nowNanos) {
        ByteBuffer ages = ByteBuffer.allocate(marks.size() * MARK_BYTES);
        marks.forEach(mark -> ages.putLong(mark.token()).putLong(nowNanos - mark.byNanos()));
        return ages.array();
    }

    /** Of what {@link #toAges} made no later than at this instant. */
    public static GrantTimes ofAges(ByteBuffer ages, long atNanos) {
        List<TokenTime> marks = new ArrayList<>();
        while (ages.remaining() >= MARK_BYTES) {
            marks.add(new TokenTime(ages.getLong(), atNanos - ages.getLong()));
        }
        return new GrantTimes(List.copyOf(marks));
    }
}
