package io.ticketing.app.operations.platform.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A child program together with all processes that it starts. Only one instance may be open in a JVM at a time. This
 * class is not thread-safe.
 */
public final class ProcessTree implements AutoCloseable {
    private final Process program;
    private final OrphanFinder finder;
    private final Optional<GroupSignals> signals;
    private final Set<ProcessHandle> signalled = new HashSet<>();

    ProcessTree(Process program, OrphanFinder finder, Optional<GroupSignals> signals) {
        this.program = program;
        this.finder = finder;
        this.signals = signals;
    }

    /**
     * Starts the program, with the environment variables that the launcher was given.
     *
     * @throws IOException if the program cannot be started
     */
    public static ProcessTree start(ProcessBuilder builder) throws IOException {
        LauncherVariables.undoIn(builder.environment());
        // The witness of the signals starts first, so that the finder does not take it for an orphan.
        Optional<GroupSignals> signals = GroupSignals.watch();
        OrphanFinder finder = OrphanFinder.ofThisSystem();
        try {
            Process program = builder.start();
            signals.ifPresent(GroupSignals::programStarted);
            return new ProcessTree(program, finder, signals);
        } catch (IOException failed) {
            finder.close();
            signals.ifPresent(GroupSignals::close);
            throw failed;
        }
    }

    /** Returns the process that was started. */
    public Process program() {
        return program;
    }

    /**
     * Returns the program and its orphaned descendant processes, excluding daemons. The list is empty once all of them
     * have ended. Call this method about once a second.
     */
    public List<ProcessHandle> running() {
        List<ProcessHandle> topmost = topmost();
        signals.ifPresent(group -> group.noteListeners(topmost));
        return topmost.stream()
                .filter(process -> process.equals(program.toHandle()) || !finder.mayBeDaemon(process))
                .toList();
    }

    /**
     * Sends SIGTERM once to the program and once to each orphaned descendant process. The children of a running process
     * are not signalled, because they may be part of its orderly shutdown. Neither is a process that has received
     * the same signals as this JVM, for example from Ctrl-C.
     *
     * @return the processes that have not ended yet; call this method again until the list is empty
     */
    public List<ProcessHandle> terminate() throws InterruptedException {
        List<ProcessHandle> left = topmost();
        Predicate<ProcessHandle> reached = signals.isPresent() ? signals.get().reached(program.toHandle()) : _ -> false;
        signalled.removeIf(process -> !process.isAlive());
        for (ProcessHandle process : left) {
            if (!reached.test(process) && signalled.add(process)) {
                process.destroy();
            }
        }
        return left;
    }

    /**
     * Sends SIGTERM to every process of the tree that has not had it from this object, also to the children of running
     * processes. A shell runs its trap only when its current step has ended, so it would not pass the signal on in time.
     *
     * @return the program and its orphans, unless they had ended
     */
    public List<ProcessHandle> terminateAll() {
        List<ProcessHandle> left = topmost();
        for (ProcessHandle process : Descendants.withRoots(left)) {
            if (signalled.add(process)) {
                process.destroy();
            }
        }
        return left;
    }

    /**
     * Sends SIGKILL to every process of the tree. Parents come first, so that no script goes on to its next step.
     *
     * @return the processes that have not ended yet; call this method again until the list is empty
     */
    public List<ProcessHandle> kill() {
        List<ProcessHandle> left = topmost();
        Descendants.withRoots(left).forEach(ProcessHandle::destroyForcibly);
        return left;
    }

    /**
     * Returns the program and its orphans (descendant processes whose parent has ended). The program is checked first,
     * so that if it has ended, all its children are already among the orphans.
     */
    private List<ProcessHandle> topmost() {
        List<ProcessHandle> found = new ArrayList<>();
        if (program.isAlive()) {
            found.add(program.toHandle());
        }
        found.addAll(finder.of(program.toHandle()));
        return found;
    }

    /** Stops tracking the processes without ending any of them. */
    @Override
    public void close() {
        finder.close();
        signals.ifPresent(GroupSignals::close);
    }
}
