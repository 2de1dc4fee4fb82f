package io.ticketing.app.process;

import java.util.List;

/** Finds the descendants of a program whose parent process has ended. Implementations are not thread-safe. */
interface OrphanFinder extends AutoCloseable {
    /** Returns the best implementation for this system. Call it before starting the program. */
    static OrphanFinder ofThisSystem() {
        return SubreaperOrphanFinder.begin().orElseGet(PollingOrphanFinder::new);
    }

    /**
     * Returns the current orphans, possibly including one that has just ended. Call it regularly, also while the
     * program is still running.
     */
    List<ProcessHandle> of(ProcessHandle program);

    /** Returns whether the orphan may be intended to outlive the program. */
    boolean mayBeDaemon(ProcessHandle orphan);

    @Override
    default void close() {}
}
