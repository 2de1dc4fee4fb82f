package io.ticketing.app.drills.faults.clients;

import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/** Notices when processes end. A closed connection does not tell, because a process can outlive its connections. */
final class ExitWatch {
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private final Object lock;
    private final Machine machine;
    private final ProcessTable processes;
    private final ActivityLedger ledger;
    private boolean isScheduled;

    ExitWatch(Object lock, Machine machine, ProcessTable processes, ActivityLedger ledger) {
        this.lock = lock;
        this.machine = machine;
        this.processes = processes;
        this.ledger = ledger;
    }

    /** Checks regularly for as long as a client's process is known. Call it with the lock held. */
    void keepWatching() {
        if (!isScheduled && !processes.isEmpty()) {
            isScheduled = true;
            machine.schedule(INTERVAL, () -> {
                check();
                synchronized (lock) {
                    isScheduled = false;
                    keepWatching();
                }
            });
        }
    }

    /** Checks at once if a process is new, because its predecessor may just have ended. Call it without the lock. */
    void checkBefore(Collection<ClientProcess> found) {
        synchronized (lock) {
            if (found.stream().allMatch(processes::knows)) {
                return;
            }
        }
        check();
    }

    private void check() {
        Set<Long> pids;
        synchronized (lock) {
            pids = processes.livingPids();
        }
        Set<Long> ended = pids.stream().filter(pid -> !machine.isAlive(pid)).collect(Collectors.toSet());
        synchronized (lock) {
            processes.update(ended, machine.nanos());
            if (!ended.isEmpty()) {
                ledger.unreleased().forEach(Span.Holding::noticeExit);
            }
        }
    }
}
