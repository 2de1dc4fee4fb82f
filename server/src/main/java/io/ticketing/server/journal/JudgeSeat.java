package io.ticketing.server.journal;

import com.google.protobuf.ByteString;
import io.ticketing.observer.proto.Judge;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The right to write a monitor's entries to this node, which one monitor has at a time. Times are from the monotonic clock.
 * Use it only on the journal's thread.
 */
final class JudgeSeat {
    /** A monitor writes every second. */
    static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(8);

    /** A monitor that sees everything repeats its diagnosis every 5 s. */
    static final long DIAGNOSIS_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final int MAX_NAME_LENGTH = 64;

    private @Nullable Judge judge;

    /** The challenge of the judge's connection, which no other connection has. */
    private ByteString connection = ByteString.EMPTY;

    private long heardNanos;
    private long diagnosedNanos;

    /** Gives the seat to the monitor on this connection if it is free, its own, or only a built-in monitor's. */
    void claim(Judge claim, String host, ByteString from, long nowNanos) {
        expire(nowNanos);
        Judge next = Judge.newBuilder()
                .setId(cut(claim.getId()))
                .setBuiltIn(claim.getBuiltIn())
                .setNode(cut(claim.getNode()))
                .setHost(host)
                .build();
        Judge before = judge;
        boolean isSame = before != null
                && (from.equals(connection)
                        || (!next.getId().isEmpty() && next.getId().equals(before.getId())));
        if (before == null || isSame || (before.getBuiltIn() && !next.getBuiltIn())) {
            judge = isSame ? before : next;
            connection = from;
            heardNanos = nowNanos;
        }
    }

    private static String cut(String name) {
        return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH));
    }

    boolean isHeldBy(ByteString from) {
        return judge != null && from.equals(connection);
    }

    void noteDiagnosis(long nowNanos) {
        diagnosedNanos = nowNanos;
        setDiagnosing(true);
    }

    private void setDiagnosing(boolean isDiagnosing) {
        if (judge != null && judge.getDiagnosing() != isDiagnosing) {
            judge = judge.toBuilder().setDiagnosing(isDiagnosing).build();
        }
    }

    /** Frees the seat if this connection, which has closed, had it. */
    void leave(ByteString from) {
        if (isHeldBy(from)) {
            judge = null;
        }
    }

    /** Takes the seat back from a monitor that has fallen silent. */
    void expire(long nowNanos) {
        if (nowNanos - heardNanos >= SILENCE_NANOS) {
            judge = null;
        } else if (nowNanos - diagnosedNanos >= DIAGNOSIS_NANOS) {
            setDiagnosing(false);
        }
    }

    Optional<Judge> judge() {
        return Optional.ofNullable(judge);
    }
}
