package io.ticketing.app.process;

import java.util.List;

/** Finds the processes of a program whose parent has ended. Used by one thread. */
interface Orphans extends AutoCloseable {
    /** The best way that this system offers; before the program is started. */
    static Orphans ofThisSystem() {
        return AdoptedOrphans.begin().orElseGet(RememberedOrphans::new);
    }

    /** Those of now; may name one that has only just ended. Asked again and again while the program runs, too. */
    List<ProcessHandle> of(ProcessHandle program);

    /** Whether it may be meant to outlive the program. */
    boolean mayBeDaemon(ProcessHandle orphan);

    @Override
    default void close() {}
}
