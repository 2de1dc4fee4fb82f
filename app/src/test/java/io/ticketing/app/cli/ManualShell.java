package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ticketing.app.boot.Main;
import io.ticketing.app.localcluster.FreePorts;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;

/** A bash into which the blocks of {@code docs/clusters.md} are typed. Only their ports are changed, to free ones. */
final class ManualShell implements AutoCloseable {
    static final Path PAGE = Path.of("../docs/clusters.md");
    private static final Pattern BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");
    private static final Pattern PORT = Pattern.compile("\\b5[2-5]2[5-9]\\b");

    private final int portOffset = FreePorts.offsetFor(IntStream.range(5225, 5530)
            .filter(port -> PORT.matcher(String.valueOf(port)).matches())
            .boxed()
            .toList());
    private final Path directory;
    private final Path transcript;
    private final Process bash;
    private int commands;

    /** With this build as {@code new/ticketing}, which is on the path. */
    ManualShell(Path directory) throws IOException {
        for (String tool : List.of("bash", "curl", "openssl", "tar")) {
            assumeInstalled(tool);
        }
        this.directory = directory;
        this.transcript = directory.resolve("shell.log");
        install("new", System.getProperty("java.class.path"));
        ProcessBuilder builder = new ProcessBuilder("bash")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(transcript.toFile());
        builder.environment().clear();
        builder.environment().put("PATH", directory.resolve("new") + ":" + System.getenv("PATH"));
        // Processes that start beside the nodes shall cause no elections on a small machine.
        builder.environment().put("cluster_election_timeout_ms", "1000");
        this.bash = builder.start();
        run("trap 'echo \"FAILED with $?: $BASH_COMMAND\"' ERR");
    }

    static void assumeInstalled(String tool) {
        boolean found = Pattern.compile(File.pathSeparator)
                .splitAsStream(System.getenv("PATH"))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, tool)));
        assume(found, tool + " is not installed.");
    }

    static void assume(boolean given, String otherwise) {
        if (!given) {
            System.err.println("Skipped: " + otherwise);
        }
        assumeTrue(given, otherwise);
    }

    /** Makes {@code folder/ticketing}. */
    void install(String folder, String classPath) throws IOException {
        Path launcher = Files.createDirectory(directory.resolve(folder)).resolve("ticketing");
        Files.writeString(
                launcher,
                "#!/bin/sh\nexec '%s/bin/java' '@%s' -XX:TieredStopAtLevel=1 -cp '%s' %s \"$@\"\n"
                        .formatted(
                                System.getProperty("java.home"),
                                Path.of("../.mvn/ticketing.jvm").toAbsolutePath(),
                                classPath,
                                Main.class.getName()));
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
    }

    static List<String> blocksUnder(String heading) throws IOException {
        String section = Pattern.compile("\n## ")
                .splitAsStream(Files.readString(PAGE))
                .filter(text -> text.startsWith(heading + "\n"))
                .findFirst()
                .orElseThrow();
        return BLOCK.matcher(section).results().map(block -> block.group(1)).toList();
    }

    /** Every command has to end with 0. Returns what was printed meanwhile. */
    String run(String lines) throws IOException {
        String typed =
                PORT.matcher(lines).replaceAll(port -> String.valueOf(Integer.parseInt(port.group()) + portOffset));
        String end = "[end of " + ++commands + "]\n";
        int before = printed().length();
        bash.outputWriter()
                .append("{ " + typed + "\n} < /dev/null; printf '" + end + "'\n")
                .flush();
        try {
            await().atMost(RunningCommand.PATIENCE)
                    .until(() -> printed().contains(end) || printed().contains("FAILED with"));
            assertThat(printed()).doesNotContain("FAILED with");
        } catch (ConditionTimeoutException | AssertionError failed) {
            throw new AssertionError(typed + "\n" + logs(), failed);
        }
        return printed().substring(before, printed().indexOf(end));
    }

    /** The addresses that clients are to be given now. */
    List<HostPort> peers() throws IOException {
        run("printf %s $cluster_peers > peers");
        return AddressText.clients(Files.readString(directory.resolve("peers")));
    }

    String printed() throws IOException {
        return Files.readString(transcript);
    }

    private String logs() throws IOException {
        StringBuilder logs = new StringBuilder();
        try (var files = Files.newDirectoryStream(directory, "*.log")) {
            for (Path file : files) {
                logs.append(file.getFileName()).append(":\n").append(Files.readString(file));
            }
        }
        return logs.toString();
    }

    @Override
    public void close() {
        List<ProcessHandle> started = bash.descendants().toList();
        bash.destroyForcibly();
        started.forEach(ProcessHandle::destroyForcibly);
        // An orphan that nobody collects counts as alive, but has no command any more.
        await().atMost(RunningCommand.PATIENCE).until(() -> started.stream()
                .allMatch(process -> process.info().command().isEmpty()));
    }
}
