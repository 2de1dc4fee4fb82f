package io.ticketing.app.localcluster;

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
            throw new IOException(
                    "Nodes cannot be paused on this machine, which has no program kill. Choose another fault.",
                    missing);
        }
        kill.waitFor();
    }
}
