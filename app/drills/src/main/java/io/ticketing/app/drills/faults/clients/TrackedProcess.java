package io.ticketing.app.drills.faults.clients;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The state of one process that has connected. The lock of {@link ClientTraffic} guards it. */
final class TrackedProcess {
    /** A process closes its connections shortly before it is gone. */
    private static final Duration EXIT_TIME = Duration.ofMillis(300);

    final ClientProcess description;
    final List<ProcessTable.Ancestor> ancestors;
    final long foundNanos;
    final Set<Integer> nodes = new HashSet<>();

    /** Empty while it is open whether the process succeeds another one. */
    Optional<TrackedClient> client = Optional.empty();

    private long aliveNanos;
    private OptionalLong closedNanos = OptionalLong.empty();
    private OptionalLong endedNanos = OptionalLong.empty();

    TrackedProcess(ClientProcess description, List<ProcessTable.Ancestor> ancestors, long foundNanos) {
        this.description = description;
        this.ancestors = ancestors;
        this.foundNanos = foundNanos;
        this.aliveNanos = foundNanos;
    }

    void closedConnection(long atNanos) {
        closedNanos = Instants.later(closedNanos, atNanos);
    }

    void checked(boolean isAlive, long nowNanos) {
        if (isAlive) {
            aliveNanos = nowNanos;
        } else if (!hasEnded()) {
            boolean closedOnExit =
                    closedNanos.isPresent() && aliveNanos - closedNanos.getAsLong() <= EXIT_TIME.toNanos();
            endedNanos = closedOnExit ? closedNanos : OptionalLong.of(nowNanos);
        }
    }

    OptionalLong endedNanos() {
        return endedNanos;
    }

    boolean hasEnded() {
        return endedNanos.isPresent();
    }

    /** Returns whether both run the same program behind equally many ancestors, as the rounds of a loop do. */
    boolean resembles(TrackedProcess other) {
        return description.program().equals(other.description.program()) && ancestors.size() == other.ancestors.size();
    }
}
