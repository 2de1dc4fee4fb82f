package io.ticketing.app.drills.faults.clients;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the relatives of a process on this machine. */
final class ProcessTree {
    private ProcessTree() {}

    /** Returns the process, its parent, its grandparent and so on. */
    static Stream<ProcessHandle> lineage(ProcessHandle process) {
        return Stream.iterate(Optional.of(process), Optional::isPresent, child -> child.flatMap(ProcessHandle::parent))
                .flatMap(Optional::stream);
    }

    /** Returns the descendants of a process, without the spared ones, this JVM and everything below them. */
    static List<Long> descendants(long pid, Set<Long> spared) {
        Predicate<ProcessHandle> isSpared =
                process -> spared.contains(process.pid()) || process.equals(ProcessHandle.current());
        return ProcessHandle.of(pid).stream()
                .flatMap(ProcessHandle::descendants)
                .filter(descendant -> lineage(descendant)
                        .takeWhile(process -> process.pid() != pid)
                        .noneMatch(isSpared))
                .map(ProcessHandle::pid)
                .toList();
    }
}
