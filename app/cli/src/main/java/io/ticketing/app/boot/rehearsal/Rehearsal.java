package io.ticketing.app.boot.rehearsal;

import io.ticketing.app.boot.Main;
import java.io.IOException;

/**
 * The training run from which {@code .mvn/bin/rehearse} makes a start-up cache. Java caches the classes that the run
 * loads, and the profiles of its methods. The run writes settings and an audit file, so it needs a home of its own.
 */
public final class Rehearsal {
    private Rehearsal() {}

    /** Trains the group of commands that the only argument names. Exits with code 0, or with 1 if the run failed. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        switch (arguments[0]) {
            case "server" -> {
                ServerRehearsal.run();
                Main.main(new String[] {"serve", "--help"});
            }
            case "short-commands" -> {
                CommandsRehearsal.run();
                Main.main(new String[] {"--version"});
            }
            case "console" -> {
                CommandsRehearsal.run();
                Main.main(new String[] {"demo", "--port", "0", "--seconds", "10"});
            }
            default -> throw new IllegalArgumentException("There is no group of commands " + arguments[0] + ".");
        }
    }
}
