package io.ticketing.app.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A program with all that it starts. One at a time in a process, used by one thread. */
public final class ProcessTree implements AutoCloseable {
    private final Process program;
    private final Orphans orphans;
    private final Set<ProcessHandle> told = new HashSet<>();

    ProcessTree(Process program, Orphans orphans) {
        this.program = program;
        this.orphans = orphans;
    }

    /**
     * Starts it, without what a package's launcher has put into our environment.
     *
     * @throws IOException if it cannot be run
     */
    public static ProcessTree start(ProcessBuilder builder) throws IOException {
        LauncherVariables.removeFrom(builder.environment());
        Orphans orphans = Orphans.ofThisSystem();
        try {
            return new ProcessTree(builder.start(), orphans);
        } catch (IOException failed) {
            orphans.close();
            throw failed;
        }
    }

    /** The process that was started. */
    public Process program() {
        return program;
    }

    /** The program and those whose parent has ended, but for daemons; empty when the work is over. To be asked every second or so. */
    public List<ProcessHandle> running() {
        return topmost().stream()
                .filter(process -> process.equals(program.toHandle()) || !orphans.mayBeDaemon(process))
                .toList();
    }

    /**
     * Sends SIGTERM to the program and to those whose parent has ended, once to each. The children of a living process are its own
     * business: they may be the steps by which it ends in order.
     *
     * @return those that are still to be waited for; to be called until there are none
     */
    public List<ProcessHandle> terminate() {
        List<ProcessHandle> left = topmost();
        told.retainAll(left);
        for (ProcessHandle process : left) {
            if (told.add(process)) {
                process.destroy();
            }
        }
        return left;
    }

    /** The program first: if it has ended by then, all its children are among the orphans. */
    private List<ProcessHandle> topmost() {
        List<ProcessHandle> found = new ArrayList<>();
        if (program.isAlive()) {
            found.add(program.toHandle());
        }
        found.addAll(orphans.of(program.toHandle()));
        return found;
    }

    /** Stops following; ends no process. */
    @Override
    public void close() {
        orphans.close();
    }
}
