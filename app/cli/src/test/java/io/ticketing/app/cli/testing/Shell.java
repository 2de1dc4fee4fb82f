package io.ticketing.app.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs shell scripts in a test's directory. */
public final class Shell {
    private final Path directory;

    /** Creates a shell with {@code ticketing} on the path. */
    public Shell(Path directory) throws IOException {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "these scripts are for Linux");
        this.directory = directory;
        String java = TicketingProcess.withoutLauncher().shellCommand();
        program("ticketing-without-launcher", "exec " + java + " \"$@\"");
        TicketingProcess.installLauncher(this);
    }

    /** Creates an executable script in the directory, which is on the path. */
    public void program(String name, String script) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    /** Skips the test if this program is not installed. */
    public void needs(String program) throws IOException, InterruptedException {
        assumeTrue(!run("command -v " + program).isEmpty(), program + " is not installed");
    }

    /** Starts a script. The script is written in UTF-8, whatever the locale of the tests is. */
    public Process start(String script) throws IOException {
        Path file = Files.writeString(Files.createTempFile(directory, "script", ".sh"), script);
        ProcessBuilder shell = new ProcessBuilder("/bin/sh", file.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile());
        Map<String, String> environment = shell.environment();
        environment.keySet().retainAll(Set.of("PATH", "DISPLAY", "XAUTHORITY"));
        environment.put("PATH", directory + ":" + environment.get("PATH"));
        List.of("HOME", "XDG_CONFIG_HOME", "XDG_STATE_HOME")
                .forEach(name -> environment.put(name, directory.resolve("home").toString()));
        return shell.start();
    }

    /** Runs a script until it exits, and returns its output. */
    public String run(String script) throws IOException, InterruptedException {
        Process shell = start(script);
        try {
            shell.getOutputStream().close();
            assertThat(shell.waitFor(Duration.ofMinutes(10)))
                    .as("ends: %s", script)
                    .isTrue();
            return output();
        } finally {
            kill(shell);
        }
    }

    /** Returns what the last script has printed so far, including errors. */
    public String output() throws IOException {
        return new String(Files.readAllBytes(directory.resolve("output")), StandardCharsets.UTF_8);
    }

    public static void kill(Process shell) {
        shell.descendants().forEach(ProcessHandle::destroyForcibly);
        shell.destroyForcibly();
    }
}
