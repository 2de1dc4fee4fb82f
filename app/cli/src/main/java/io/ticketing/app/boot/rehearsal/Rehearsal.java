package io.ticketing.app.boot.rehearsal;

import io.ticketing.app.boot.Main;
import java.io.IOException;

/**
 * The training run for the JVM's AOT cache of the whole program. In one process, it runs the commands, a cluster and the
 * demo. The JVM caches the loaded classes and the method profiles, which speeds up every later start.
 */
public final class Rehearsal {
    private static final String SECONDS = "10";

    private Rehearsal() {}

    /** Exits with code 0, or with 1 if a part of the run failed. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        CommandsRehearsal.run();
        ServerRehearsal.run();
        Main.main(new String[] {"demo", "--port", "0", "--seconds", SECONDS});
    }
}
