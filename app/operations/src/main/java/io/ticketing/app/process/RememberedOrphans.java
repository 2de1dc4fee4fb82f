package io.ticketing.app.process;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Remembers each process that it sees below the program. One that begins and loses its parent between two looks is missed. */
final class RememberedOrphans implements Orphans {
    private final Set<ProcessHandle> seen = new HashSet<>();

    @Override
    public List<ProcessHandle> of(ProcessHandle program) {
        seen.add(program);
        seen.removeIf(process -> !process.isAlive());
        List<ProcessHandle> topmost = seen.stream()
                .filter(process -> process.parent().filter(seen::contains).isEmpty())
                .toList();
        topmost.stream().flatMap(ProcessHandle::descendants).forEach(seen::add);
        return topmost.stream().filter(process -> !process.equals(program)).toList();
    }

    /** Nothing tells here. */
    @Override
    public boolean mayBeDaemon(ProcessHandle orphan) {
        return true;
    }
}
