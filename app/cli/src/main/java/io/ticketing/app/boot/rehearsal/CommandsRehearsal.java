package io.ticketing.app.boot.rehearsal;

import io.ticketing.app.cli.CommandLines;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.drills.demo.sandbox.EmbeddedSandbox;
import io.ticketing.app.operations.action.Sandbox;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.TokenStorage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Runs the short-lived commands, such as {@code acquire}, against an embedded server. */
final class CommandsRehearsal {
    private CommandsRehearsal() {}

    /**
     * Runs each short-lived command at least once.
     *
     * @throws IOException with the error output of a command that failed
     */
    static void run() throws IOException {
        output("--help");
        for (String command : CommandLines.describe().getSubcommands().keySet()) {
            output("help", command);
        }
        try (Sandbox sandbox = new EmbeddedSandbox(_ -> () -> {})) {
            switch (sandbox.start(false)) {
                case Sandbox.Start.Failed failed ->
                    throw new IOException(failed.problem().toString());
                case Sandbox.Start.Running(Target server) -> {
                    readSaved(server);
                    use("--server=" + server.client(), "--observer=" + server.observer());
                }
            }
        }
    }

    private static void use(String server, String observer) throws IOException {
        String token = output("acquire", server, "--lease", "600", "first");
        output("acquire", server, "--json", "--lease", "600", "second");
        output("keys", server, observer);
        output("keys", server, observer, "--json");
        output("release", server, "first", token);
        String next = output("acquire", server, "--lease", "600", "first");
        output("force-release", server, observer, "first", "--yes", "--token", next, "--reason", "rehearsal");
        output("journal", server, observer);
        output("journal", server, observer, "--json");
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        output("acquire", server, "third", "--", java.toString(), "--version");
    }

    /** Loads the classes that read saved servers, which commands need on machines where the console has been used. */
    private static void readSaved(Target server) throws IOException {
        Path folder = Files.createTempDirectory("ticketing-rehearsal");
        SettingsFile file = new SettingsFile(folder.resolve("console.json"));
        Profile profile =
                Profile.of(server, "", ProfileMarks.NONE, TokenStorage.NONE).usedAt(Instant.EPOCH);
        file.save(Settings.DEFAULT.with(new Profiles(List.of(profile))));
        var _ = file.load();
        var _ = file.profiles().settingsFor(server.clients(), server.tunnel()).flatMap(Profile::target);
        try (Stream<Path> written = Files.list(folder)) {
            for (Path each : written.toList()) {
                Files.delete(each);
            }
        }
        Files.delete(folder);
    }

    private static String output(String... arguments) throws IOException {
        return output(ExitCode.OK, arguments);
    }

    static String output(ExitCode expected, String... arguments) throws IOException {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = CommandLines.run(new PrintWriter(out), new PrintWriter(err), arguments);
        if (code != expected.number()) {
            throw new IOException(
                    "ticketing " + String.join(" ", arguments) + " exited with code " + code + ": " + err);
        }
        return out.toString().strip();
    }
}
