package io.ticketing.app.tunnel;

import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Optional;

/** Says how to start a program that listens on a local port, and what its failures mean. */
interface TunnelProgram {
    /**
     * Returns the program and its arguments.
     *
     * @param canAsk whether the program's questions will reach the user
     */
    List<String> command(int localPort, boolean canAsk);

    /** Returns what answers the program's questions, or empty if the program does not use {@code SSH_ASKPASS}. */
    Optional<Answers> answers();

    /** Returns the error for a program that is not installed. */
    Problem missing();

    /** Returns the error for a program that runs but has not opened its port in time. */
    Problem notListening(long seconds, List<String> output);

    /** Explains why the program has ended, from its last lines of output. */
    TunnelFailure ended(int exitCode, List<String> output);
}
