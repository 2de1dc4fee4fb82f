package io.ticketing.app.process;

import io.ticketing.app.foreign.ForeignLibrary;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Has Linux make this process the parent of every orphan below it (a subreaper), so that none is missed. Unlike a process group,
 * that leaves the program in the terminal's foreground. This process must start nothing else meanwhile.
 */
final class AdoptedOrphans implements Orphans {
    private static final int PR_SET_CHILD_SUBREAPER = 36;
    private static final int WNOHANG = 1;

    private final ForeignLibrary.Function prctl;
    private final ForeignLibrary.Function waitpid;
    private final ForeignLibrary.Function getsid;

    /** A shell may have left children to us, such as the "tee" that our output goes to. */
    private final Set<ProcessHandle> earlier =
            ProcessHandle.current().descendants().collect(Collectors.toSet());

    private AdoptedOrphans(ForeignLibrary library) {
        prctl = library.function(
                "prctl",
                FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG),
                Linker.Option.firstVariadicArg(1));
        waitpid = library.returningNumber("waitpid", ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT);
        getsid = library.returningNumber("getsid", ValueLayout.JAVA_INT);
    }

    /** Empty on other systems, and where the kernel refuses. */
    static Optional<Orphans> begin() {
        if (!System.getProperty("os.name").equals("Linux")) {
            return Optional.empty();
        }
        AdoptedOrphans orphans = new AdoptedOrphans(ForeignLibrary.standard());
        return orphans.prctl.number(PR_SET_CHILD_SUBREAPER, 1L) == 0 ? Optional.of(orphans) : Optional.empty();
    }

    /** One that has ended is named a last time: its own children may have come to us after the list was read. */
    @Override
    public List<ProcessHandle> of(ProcessHandle program) {
        List<ProcessHandle> adopted = ProcessHandle.current()
                .children()
                .filter(child -> !child.equals(program) && !earlier.contains(child))
                .toList();
        adopted.forEach(this::reapIfEnded);
        return adopted;
    }

    private void reapIfEnded(ProcessHandle child) {
        var _ = waitpid.number((int) child.pid(), MemorySegment.NULL, WNOHANG);
    }

    /** A daemon leaves the session that it was started in. */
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
