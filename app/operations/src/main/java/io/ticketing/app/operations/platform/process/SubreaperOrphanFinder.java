package io.ticketing.app.operations.platform.process;

import io.ticketing.app.operations.platform.foreign.ForeignLibrary;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds a program's orphaned processes on Linux by making this process a subreaper, so that it becomes the parent of
 * every orphaned descendant and none is missed. Unlike a new process group, this keeps the program in the terminal's
 * foreground. This process must not start other programs in the meantime, except as a {@link GuardedProcess}.
 */
final class SubreaperOrphanFinder implements OrphanFinder {
    private static final int PR_SET_CHILD_SUBREAPER = 36;
    private static final int WNOHANG = 1;

    private final ForeignLibrary.Function prctl;
    private final ForeignLibrary.Function waitpid;
    private final ForeignLibrary.Function getsid;

    /**
     * The descendants that existed before the program started. A shell may have left children to this process, such as
     * a "tee" that receives its output.
     */
    private final Set<ProcessHandle> earlier =
            ProcessHandle.current().descendants().collect(Collectors.toSet());

    private SubreaperOrphanFinder(ForeignLibrary library) {
        prctl = library.function(
                "prctl",
                FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG),
                Linker.Option.firstVariadicArg(1));
        waitpid = library.returningNumber("waitpid", ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT);
        getsid = library.returningNumber("getsid", ValueLayout.JAVA_INT);
    }

    /** Makes this process a subreaper. Returns empty on systems other than Linux, or if the kernel refuses. */
    static Optional<OrphanFinder> begin() {
        if (!System.getProperty("os.name").equals("Linux")) {
            return Optional.empty();
        }
        SubreaperOrphanFinder finder = new SubreaperOrphanFinder(ForeignLibrary.standard());
        return finder.prctl.number(PR_SET_CHILD_SUBREAPER, 1L) == 0 ? Optional.of(finder) : Optional.empty();
    }

    /**
     * Returns the adopted processes. A process that has ended is listed one last time, because its own children may
     * have been adopted after the list was read.
     */
    @Override
    public List<ProcessHandle> of(ProcessHandle program) {
        List<ProcessHandle> adopted = ProcessHandle.current()
                .children()
                .filter(child -> !child.equals(program) && !earlier.contains(child))
                .filter(child -> !GuardedProcess.ownsSession(getsid.number((int) child.pid())))
                .toList();
        adopted.forEach(this::reapIfEnded);
        return adopted;
    }

    private void reapIfEnded(ProcessHandle child) {
        var _ = waitpid.number((int) child.pid(), MemorySegment.NULL, WNOHANG);
    }

    /** Returns whether the process has left the session that it was started in, as a daemon does. */
    @Override
    public boolean mayBeDaemon(ProcessHandle orphan) {
        int session = getsid.number((int) orphan.pid());
        return session > 0 && session != getsid.number(0);
    }

    @Override
    public void close() {
        var _ = prctl.number(PR_SET_CHILD_SUBREAPER, 0L);
    }
}
