package io.ticketing.server.replica;

import io.ticketing.server.lock.InitialHolder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Upper bounds for the times of grants, on this node's monotonic clock. Fencing tokens increase over time, so a few
 * marks of the form "all tokens up to T were granted by time X" cover any number of holders.
 *
 * <p>The marks are sent to other nodes and saved to disk as ages, so clocks are never compared. Time in transit only
 * makes a grant seem younger, so no lease expires early. Immutable.
 */
public final class GrantTimes {
    public static final GrantTimes NONE = new GrantTimes(List.of());

    /**
     * The precision of grant times. Recorded times that lie close together are merged, so a grant may seem younger by
     * this much, or by 1% of its age if that is more.
     */
    private static final long FINEST_NANOS = 500_000_000L;

    private static final int MARK_BYTES = 2 * Long.BYTES;
    private static final Comparator<TokenTime> BY_TOKEN =
            (one, other) -> Long.compareUnsigned(one.token(), other.token());

    /**
     * The marks, in ascending order of both token and time. Each mark states that all fencing tokens up to its token
     * were granted by its time.
     */
    private final List<TokenTime> marks;

    private record TokenTime(long token, long byNanos) {}

    private GrantTimes(List<TokenTime> marks) {
        this.marks = marks;
    }

    /**
     * Returns an instance that records only that all grants up to this unsigned fencing token were made by this time.
     */
    public static GrantTimes upTo(long token, long byNanos) {
        return new GrantTimes(List.of(new TokenTime(token, byNanos)));
    }

    /** Derives upper bounds for grant times from the holders. No holder's bound is earlier than its own grant time. */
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

    /** Returns the bounds on grant times of this instance and {@code other} combined. */
    public GrantTimes with(GrantTimes other, long nowNanos) {
        List<TokenTime> all = new ArrayList<>(marks);
        all.addAll(other.marks);
        all.sort(BY_TOKEN.thenComparing(TokenTime::byNanos, Comparator.reverseOrder()));
        return thinned(all, nowNanos);
    }

    /**
     * Drops redundant and closely spaced marks (pairs of a fencing token and a time by which it was granted), starting
     * from the newest. Grants whose mark is dropped get the time of the next newer mark.
     */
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

    /**
     * Returns the holder with its grant time moved back to this instance's upper bound for its token, if that bound is
     * earlier. The result is never before the real grant time.
     */
    InitialHolder dated(InitialHolder held) {
        int found = Collections.binarySearch(marks, new TokenTime(held.fencingToken(), 0), BY_TOKEN);
        int next = found >= 0 ? found : -found - 1;
        return next == marks.size() || marks.get(next).byNanos() >= held.grantedNanos()
                ? held
                : held.withGrantedNanos(marks.get(next).byNanos());
    }

    /**
     * Encodes each pair of a fencing token and a time as the token and the nanoseconds that have passed since that
     * time.
     */
    public byte[] toAges(long nowNanos) {
        ByteBuffer ages = ByteBuffer.allocate(marks.size() * MARK_BYTES);
        marks.forEach(mark -> ages.putLong(mark.token()).putLong(nowNanos - mark.byNanos()));
        return ages.array();
    }

    /** Decodes the result of {@link #toAges}, which must have been encoded no later than {@code atNanos}. */
    public static GrantTimes ofAges(ByteBuffer ages, long atNanos) {
        List<TokenTime> marks = new ArrayList<>();
        while (ages.remaining() >= MARK_BYTES) {
            marks.add(new TokenTime(ages.getLong(), atNanos - ages.getLong()));
        }
        return new GrantTimes(List.copyOf(marks));
    }
}
