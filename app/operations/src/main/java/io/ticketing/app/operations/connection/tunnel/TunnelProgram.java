package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Says how to start a program that listens on a local port, and what its failures mean. */
interface TunnelProgram {
    /**
     * Returns the program and its arguments.
     *
     * @param directory the private directory through which the program's questions reach the user, or empty if they cannot
     */
    List<String> command(int localPort, Optional<Path> directory);

    /** Is called regularly until the program listens, for a program that has to be asked to open its port. */
    default void requestPort(int localPort, Path directory) throws IOException, InterruptedException {}

    /** Returns what answers the program's questions, or empty if the program does not use {@code SSH_ASKPASS}. */
    Optional<Answers> answers();

    /** Returns the error for a program that is not installed. */
    Problem missing();

    /** Returns the error for a program that runs but has not opened its port in time. */
    Problem notListening(long seconds, List<String> output);

    /** Explains why the program has ended, from its last lines of output. */
    TunnelFailure ended(int exitCode, List<String> output);
}
