package io.ticketing.app.drills.faults.clients;

import io.ticketing.problem.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A paused process and the descendants that work for it. Call its methods with the given lock held. */
final class PausedWork {
    private static final Duration FIRST_INTERVAL = Duration.ofMillis(10);

    private final Object lock;
    private final Machine machine;
    private final ProcessTable processes;
    private final long pid;
    private final List<Long> descendants = new ArrayList<>();
    private boolean isResuming;

    PausedWork(Object lock, Machine machine, ProcessTable processes, long pid) {
        this.lock = lock;
        this.machine = machine;
        this.processes = processes;
        this.pid = pid;
    }

    /** Pauses the process at once and its descendants as soon as they are found, or returns why that failed. */
    Optional<Problem> pause() {
        Optional<Problem> failure = machine.pause(pid);
        if (failure.isEmpty()) {
            sweepAfter(Duration.ZERO);
        }
        return failure;
    }

    /** A process can fork until its signal arrives, so the search repeats, ever more rarely while it finds nothing. */
    private void sweepAfter(Duration delay) {
        Set<Long> clients = processes.clientPids();
        machine.schedule(delay, () -> {
            List<Long> found = machine.descendants(pid, clients);
            synchronized (lock) {
                if (!isResuming) {
                    sweepAfter(pauseNew(found) ? FIRST_INTERVAL : FIRST_INTERVAL.plus(delay.multipliedBy(2)));
                }
            }
        });
    }

    private boolean pauseNew(List<Long> found) {
        int before = descendants.size();
        for (long descendant : found) {
            if (!descendants.contains(descendant) && machine.pause(descendant).isEmpty()) {
                descendants.add(descendant);
            }
        }
        return descendants.size() > before;
    }

    /** Resumes the descendants, and returns whether any were paused. */
    boolean resumeDescendants() {
        if (!isResuming) {
            isResuming = true;
            descendants.reversed().forEach(machine::resume);
        }
        return !descendants.isEmpty();
    }

    void resumeAll() {
        resumeDescendants();
        machine.resume(pid);
    }
}
