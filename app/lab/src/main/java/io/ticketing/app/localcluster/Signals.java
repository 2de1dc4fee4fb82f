package io.ticketing.app.localcluster;

import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.ProblemException;
import java.io.IOException;

/** How a process is paused, which Java by itself cannot do. */
@FunctionalInterface
interface Signals {
    /**
     * Sends the signal of this name, such as STOP, and waits until it is sent.
     *
     * @throws IOException with a sentence for people, if this machine has no way to
     */
    void send(String name, long pid) throws IOException, InterruptedException;

    /** By the program that Unix systems have for it. */
    static void byProgram(String name, long pid) throws IOException, InterruptedException {
        Process kill;
        try {
            kill = new ProcessBuilder("kill", "-" + name, Long.toString(pid)).start();
        } catch (IOException missing) {
            throw new ProblemException(AppProblem.of("cluster.nopause"), missing);
        }
        kill.waitFor();
    }
}
