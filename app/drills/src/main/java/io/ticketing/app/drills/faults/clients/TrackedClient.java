package io.ticketing.app.drills.faults.clients;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** One client of the application. The lock of {@link ClientTraffic} guards it. */
final class TrackedClient {
    private static final int SAMPLES = 9;

    final ExperienceTally tally = new ExperienceTally();
    boolean hasEnded;

    private final int id;
    private final Optional<ClientProcess> process;
    private final Deque<Duration> recentWork = new ArrayDeque<>();

    TrackedClient(int id, Optional<ClientProcess> process) {
        this.id = id;
        this.process = process;
    }

    int id() {
        return id;
    }

    Optional<ClientProcess> process() {
        return process;
    }

    void addWork(Duration work) {
        if (recentWork.size() == SAMPLES) {
            recentWork.removeFirst();
        }
        recentWork.addLast(work);
    }

    /** Returns the median of the client's recent times from a grant to its release. */
    Optional<Duration> typicalWork() {
        return recentWork.stream()
                .sorted()
                .skip(Math.max(0, recentWork.size() - 1) / 2)
                .findFirst();
    }
}
