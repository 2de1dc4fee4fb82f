package io.ticketing.app.operations.platform.process;

import java.util.List;

/**
 * Finds a program's orphans: its descendant processes whose own parent process has ended. Implementations are not
 * thread-safe.
 */
interface OrphanFinder extends AutoCloseable {
    /** Returns the best implementation for this system. Call it before starting the program. */
    static OrphanFinder ofThisSystem() {
        return SubreaperOrphanFinder.begin().orElseGet(PollingOrphanFinder::new);
    }

    /**
     * Returns the program's descendant processes whose parent has ended, possibly including one that has just ended
     * itself. Call this method regularly, also while the program is still running.
     */
    List<ProcessHandle> of(ProcessHandle program);

    /** Returns whether this orphaned process may be intended to outlive the program. */
    boolean mayBeDaemon(ProcessHandle orphan);

    @Override
    default void close() {}
}
