package io.ticketing.app.drills.faults.clients;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides which processes may be paused: at first none. Any program on this machine can connect to the relay, and a
 * drill must not stop one that it has nothing to do with. This class is thread-safe.
 */
final class PausePermission {
    // A handle includes the start time of its process, so it does not match a later process with the same pid.
    private final Set<ProcessHandle> families = ConcurrentHashMap.newKeySet();
    private final Set<ProcessHandle> chosen = ConcurrentHashMap.newKeySet();

    void allowWithDescendants(ProcessHandle root) {
        families.add(root);
    }

    void allow(ProcessHandle process) {
        chosen.add(process);
    }

    /** Returns whether the process may be paused. This JVM never may, because it could not resume itself. */
    boolean covers(long pid) {
        return ProcessHandle.of(pid)
                .filter(process -> !process.equals(ProcessHandle.current()))
                .filter(process ->
                        chosen.contains(process) || ProcessTree.lineage(process).anyMatch(families::contains))
                .isPresent();
    }
}
