package io.ticketing.app.boot.rehearsal;

import io.ticketing.app.boot.Main;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.console.ConsoleLauncher;
import io.ticketing.app.console.ConsoleOptions;
import io.ticketing.app.console.ConsoleSecrets;
import io.ticketing.app.console.Startup;
import java.io.IOException;

/**
 * The training run from which {@code .mvn/bin/rehearse} makes a start-up cache. Java caches the classes that the run
 * loads, and the profiles of its methods. The run writes settings and an audit file, so it needs a home of its own.
 */
public final class Rehearsal {
    private static final int WINDOW_SECONDS = 6;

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
                var _ = CommandsRehearsal.output(ExitCode.OK, "demo", "--terminal", "--port=0", "--seconds=1");
                showTrouble();
                Main.main(new String[] {"console", "--help"});
            }
            default -> throw new IllegalArgumentException("There is no group of commands " + arguments[0] + ".");
        }
    }

    /** Somebody who has been paged is in the greatest hurry. Without a display, the cache just lacks the window's classes. */
    private static void showTrouble() throws IOException, InterruptedException {
        try (HungServer server = HungServer.start()) {
            var _ = CommandsRehearsal.output(
                    ExitCode.ALARM,
                    "diagnose",
                    "--server=" + server.target().client(),
                    "--observer=" + server.target().observer());
            var _ = ConsoleLauncher.launch(
                    ConsoleOptions.of(new Startup.Server(server.target(), true), ConsoleSecrets.NONE)
                            .withSeconds(WINDOW_SECONDS));
        }
    }
}
