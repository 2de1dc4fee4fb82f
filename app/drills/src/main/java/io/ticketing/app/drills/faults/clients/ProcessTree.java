package io.ticketing.app.drills.faults.clients;

import java.util.Optional;
import java.util.stream.Stream;

/** Finds the relatives of a process on this machine. */
final class ProcessTree {
    private ProcessTree() {}

    /** Returns the process, its parent, its grandparent and so on. */
    static Stream<ProcessHandle> lineage(ProcessHandle process) {
        return Stream.iterate(Optional.of(process), Optional::isPresent, child -> child.flatMap(ProcessHandle::parent))
                .flatMap(Optional::stream);
    }
}
