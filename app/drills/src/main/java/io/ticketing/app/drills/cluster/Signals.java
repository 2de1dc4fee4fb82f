package io.ticketing.app.drills.cluster;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.ProblemException;
import java.io.IOException;

/** Sends signals to pause and resume a process, for which Java has no API. */
@FunctionalInterface
interface Signals {
    /**
     * Sends the signal with this name, such as STOP, and waits until it has been sent.
     *
     * @throws IOException with a message for the user, if this system cannot send signals
     */
    void send(String name, long pid) throws IOException, InterruptedException;

    /** Sends the signal with the Unix program {@code kill}. */
    static void sendWithKill(String name, long pid) throws IOException, InterruptedException {
        Process kill;
        try {
            kill = new ProcessBuilder("kill", "-" + name, Long.toString(pid)).start();
        } catch (IOException missing) {
            throw new ProblemException(AppProblem.of("cluster.nopause"), missing);
        }
        kill.waitFor();
    }
}
