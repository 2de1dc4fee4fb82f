package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.boot.Main;
import io.ticketing.app.localcluster.FreePorts;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;

/** A bash into which the blocks of {@code docs/clusters.md} are typed. Only their ports are changed, to free ones. */
final class ManualShell implements AutoCloseable {
    static final Path PAGE = Path.of("../../docs/clusters.md");
    private static final Pattern BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");
    private static final Pattern PORT = Pattern.compile("\\b5[2-5]2[5-9]\\b");

    private final int portOffset = FreePorts.offsetFor(IntStream.range(5225, 5530)
            .filter(port -> PORT.matcher(String.valueOf(port)).matches())
            .boxed()
            .toList());
    private final Path directory;
    private final Shell shell;
    private final Process bash;
    private int commands;

    /** With this build as {@code new/ticketing}, which is on the path. */
    ManualShell(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        this.shell = new Shell(directory);
        for (String tool : List.of("bash", "curl", "openssl", "tar")) {
            shell.needs(tool);
        }
        install("new", System.getProperty("java.class.path"));
        // Processes that start beside the nodes shall cause no elections on a small machine.
        this.bash = shell.start("export PATH=\"$PWD/new:$PATH\" cluster_election_timeout_ms=1000; exec bash");
        run("trap 'echo \"FAILED with $?: $BASH_COMMAND\"' ERR");
    }

    /** Makes {@code folder/ticketing}. */
    void install(String folder, String classPath) throws IOException {
        Files.createDirectory(directory.resolve(folder));
        shell.program(
                folder + "/ticketing",
                "exec '%s/bin/java' '@%s' -XX:TieredStopAtLevel=1 -cp '%s' %s \"$@\""
                        .formatted(
                                System.getProperty("java.home"),
                                Path.of("../../.mvn/ticketing.jvm").toAbsolutePath(),
                                classPath,
                                Main.class.getName()));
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
        return shell.output();
    }

    private String logs() throws IOException {
        StringBuilder logs = new StringBuilder(printed());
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
