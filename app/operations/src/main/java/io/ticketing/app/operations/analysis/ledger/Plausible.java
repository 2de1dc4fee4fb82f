package io.ticketing.app.operations.analysis.ledger;

import com.google.protobuf.ByteString;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Brings the values of a journal's entry, which anybody may have written, into ranges in which no arithmetic overflows. */
public final class Plausible {
    private static final long MAX_COUNT = 1L << 48;
    private static final long MAX_NANOS = TimeUnit.DAYS.toNanos(365);

    private Plausible() {}

    public static long count(long count) {
        return Math.clamp(count, 0, MAX_COUNT);
    }

    public static long nanos(long nanos) {
        return Math.clamp(nanos, 0, MAX_NANOS);
    }

    /** Takes a sum of counts or of durations. */
    static double sum(double sum) {
        return Double.isNaN(sum) ? 0 : Math.clamp(sum, 0, (double) MAX_NANOS);
    }

    public static Optional<Key> key(ByteString bytes) {
        return Optional.ofNullable(Key.adopt(bytes.toByteArray()));
    }
}
