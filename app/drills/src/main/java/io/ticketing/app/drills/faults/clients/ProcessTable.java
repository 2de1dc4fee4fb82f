package io.ticketing.app.drills.faults.clients;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The processes that have connected, and their ancestors. The lock of {@link ClientTraffic} guards it. */
final class ProcessTable {
    /** A lookup can still report a process that has just ended. Later, its pid may belong to another one. */
    private static final Duration MEMORY = Duration.ofSeconds(5);

    /** An ancestor, and when the first of its descendants was found. */
    record Ancestor(long pid, long foundNanos) {}

    private final Map<Long, TrackedProcess> byPid = new HashMap<>();
    private final Map<Long, Ancestor> livingAncestors = new HashMap<>();

    TrackedProcess track(ClientProcess process, long nowNanos) {
        return byPid.computeIfAbsent(
                process.pid(), _ -> new TrackedProcess(process, ancestorsOf(process, nowNanos), nowNanos));
    }

    private List<Ancestor> ancestorsOf(ClientProcess process, long nowNanos) {
        return process.ancestors().stream()
                .map(pid -> livingAncestors.computeIfAbsent(pid, _ -> new Ancestor(pid, nowNanos)))
                .toList();
    }

    boolean knows(ClientProcess process) {
        return byPid.containsKey(process.pid());
    }

    boolean isEmpty() {
        return byPid.isEmpty();
    }

    Optional<Ancestor> nearestLivingAncestor(TrackedProcess process) {
        return process.ancestors.stream()
                .filter(ancestor -> ancestor.equals(livingAncestors.get(ancestor.pid())))
                .findFirst();
    }

    Set<Long> clientPids() {
        return byPid.values().stream()
                .filter(process -> process.client.isPresent())
                .map(process -> process.description.pid())
                .collect(Collectors.toSet());
    }

    Set<Long> livingPids() {
        Set<Long> pids = new HashSet<>(livingAncestors.keySet());
        byPid.values().stream()
                .filter(process -> !process.hasEnded())
                .forEach(process -> pids.add(process.description.pid()));
        return pids;
    }

    void update(Set<Long> ended, long nowNanos) {
        livingAncestors.keySet().removeAll(ended);
        byPid.forEach((pid, process) -> process.checked(!ended.contains(pid), nowNanos));
        byPid.values().removeIf(process -> nowNanos - process.endedNanos().orElse(nowNanos) > MEMORY.toNanos());
    }
}
