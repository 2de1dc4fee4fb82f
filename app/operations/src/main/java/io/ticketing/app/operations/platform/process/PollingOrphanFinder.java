package io.ticketing.app.operations.platform.process;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds a program's orphaned descendant processes by remembering each descendant that it sees while polling. It misses
 * a process that starts and loses its parent between two polls.
 */
final class PollingOrphanFinder implements OrphanFinder {
    private final Set<ProcessHandle> seen = new HashSet<>();

    @Override
    public List<ProcessHandle> of(ProcessHandle program) {
        seen.add(program);
        seen.removeIf(process -> !process.isAlive());
        List<ProcessHandle> topmost = seen.stream()
                .filter(process -> process.parent().filter(seen::contains).isEmpty())
                .toList();
        seen.addAll(Descendants.withRoots(topmost));
        return topmost.stream().filter(process -> !process.equals(program)).toList();
    }

    /** Returns true, because this implementation cannot recognise daemons. */
    @Override
    public boolean mayBeDaemon(ProcessHandle orphan) {
        return true;
    }
}
