package io.ticketing.app.drills.faults.clients;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** One client of the application. The lock of {@link ClientTraffic} guards it. */
final class TrackedClient {
    final ExperienceTally tally = new ExperienceTally();
    /** Whether its process was short-lived, and later ones like it have continued other clients. */
    boolean isLeftOver;

    private final int id;
    private final Deque<Duration> recentWork = new ArrayDeque<>();
    private Optional<TrackedProcess> process = Optional.empty();
    private int processes;
    private long earlierGrants;

    TrackedClient(int id) {
        this.id = id;
    }

    void continueWith(TrackedProcess next) {
        process = Optional.of(next);
        processes++;
        earlierGrants = tally.grants();
        isLeftOver = false;
    }

    int id() {
        return id;
    }

    Optional<ClientProcess> process() {
        return process.map(newest -> newest.description);
    }

    Optional<TrackedProcess> endedProcess() {
        return process.filter(TrackedProcess::hasEnded);
    }

    int processes() {
        return processes;
    }

    long grantsOfProcess() {
        return tally.grants() - earlierGrants;
    }

    void addWork(Duration work) {
        if (recentWork.size() == TypicalWork.SAMPLES) {
            recentWork.removeFirst();
        }
        recentWork.addLast(work);
    }

    /** Returns the median of the client's recent times from a grant to its release. */
    Optional<Duration> typicalWork() {
        return TypicalWork.median(recentWork.stream());
    }
}
