package io.ticketing.server.metrics;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.server.certificate.CertificateNotice;
import io.ticketing.server.loop.LoopWatchdog;
import io.ticketing.server.raft.HealthProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Derives liveness and readiness from periodic samples of the server's state. A server is live while the lock table's
 * thread responds. It is ready when it serves clients and, as a follower, knows a leader and has applied everything
 * that was committed at the previous sample.
 */
final class HealthCheck {
    /**
     * The server is not live if the lock table's thread has not responded for this long. Either that thread or the
     * machine hangs.
     */
    static final long HANGING_NANOS = LoopWatchdog.HUNG_AFTER.toNanos();

    private HealthCheck() {}

    /**
     * Checks liveness.
     *
     * @param ageNanos the time since the lock table's thread last responded, or since startup if it has not responded
     *     yet
     */
    static Health live(long ageNanos) {
        return new Health(
                ageNanos <= HANGING_NANOS
                        ? List.of()
                        : List.of("The lock loop has not answered for " + TimeUnit.NANOSECONDS.toSeconds(ageNanos)
                                + " s."));
    }

    static Health ready(ServerPhase phase, Health live, Optional<Sample> before, Optional<Sample> newest) {
        List<String> reasons = new ArrayList<>(live.reasons());
        switch (phase) {
            case STARTING -> reasons.add("The server is starting.");
            case STOPPING -> reasons.add("The server is stopping.");
            case SERVING -> {}
        }
        newest.ifPresentOrElse(
                sample -> judge(sample.raftState(), before.map(Sample::raftState), reasons),
                () -> reasons.add("The lock loop has not been sampled yet."));
        return new Health(reasons);
    }

    /** Treats a certificate problem that stops all connections as not ready, and any other as a warning. */
    static Health certificates(List<CertificateNotice> notices) {
        return sorted(notices, CertificateNotice::stopsConnections, CertificateNotice::sentence);
    }

    /** Warns of a failed reload. The warning names no file, because anybody may read it. */
    static Health clientTokens(boolean areStale) {
        String warning =
                "The directory of client tokens is unusable, so the previous tokens are still accepted. The log has the reason.";
        return new Health(List.of(), areStale ? List.of(warning) : List.of());
    }

    static Health journal(boolean isFailing) {
        String warning =
                "The journal cannot be written to disk, so a restart would lose entries. The log has the reason.";
        return new Health(List.of(), isFailing ? List.of(warning) : List.of());
    }

    static Health node(List<HealthProblem> findings) {
        return sorted(findings, HealthProblem::isUnready, HealthProblem::sentence);
    }

    private static <T> Health sorted(List<T> all, Predicate<T> isReason, Function<T, String> sentence) {
        return new Health(
                all.stream().filter(isReason).map(sentence).toList(),
                all.stream().filter(isReason.negate()).map(sentence).toList());
    }

    private static void judge(NodeFigures now, Optional<NodeFigures> before, List<String> reasons) {
        if (now.getGraceMillis() > 0) {
            reasons.add(
                    "The server may have forgotten short leases in a crash or a failed write, so it grants nothing for another "
                            + Math.ceilDiv(now.getGraceMillis(), 1_000) + " s.");
        }
        switch (now.getRole()) {
            case ROLE_SINGLE, ROLE_LEADER -> {}
            case ROLE_STOPPED -> reasons.add("The node's log is not open.");
            case ROLE_FOLLOWER, ROLE_CANDIDATE, UNRECOGNIZED -> judgeFollower(now, before, reasons);
        }
    }

    private static void judgeFollower(NodeFigures now, Optional<NodeFigures> before, List<String> reasons) {
        if (now.getLeaderSlot() < 0 || now.getRole() == Role.ROLE_CANDIDATE) {
            reasons.add("No leader is known.");
            return;
        }
        long wanted = before.map(NodeFigures::getCommitIndex).orElse(now.getCommitIndex());
        long missing = wanted - now.getAppliedIndex();
        if (missing > 0) {
            reasons.add("The node has " + missing + " committed entries to catch up on.");
        }
    }
}
