package io.ticketing.app.drills.faults.clients;

import io.ticketing.problem.Problem;
import io.ticketing.server.relay.RelayedConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The clock, the processes and the connections on which faults act. Tests replace them with fakes. */
interface Machine {
    long nanos();

    /** Runs the task after this time, on a thread other than the relay's. */
    void schedule(Duration delay, Runnable task);

    /** Looks for the connections' processes, and passes those that it found on a thread other than the relay's. */
    void identify(List<RelayedConnection> connections, Consumer<Map<RelayedConnection, ClientProcess>> found);

    /** Returns whether the process still runs. Do not call it on the relay's thread. */
    boolean isAlive(long pid);

    /** Returns a process's descendants, except the spared ones and theirs. Do not call it on the relay's thread. */
    List<Long> descendants(long pid, Set<Long> spared);

    /** Gets ready to pause the process, or returns why it cannot be paused. Do not call it on the relay's thread. */
    Optional<Problem> preparePause(long pid);

    /** Pauses a process or its descendant after {@link #preparePause}, or returns why that failed. It does not block. */
    Optional<Problem> pause(long pid);

    void resume(long pid);

    void cut(RelayedConnection connection);
}
