package io.ticketing.app.system.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.cli.testing.Shell;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.TcpNetwork;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's lines against the README's cluster, from a second terminal in which no variable is set. */
@Tag("examples")
final class ReadmeClusterTest {
    private static final int FIRST_PORT = 5225;
    private static final Pattern LEADER = Pattern.compile("node (\\d) leads");

    private static final Pattern CLIENT_PORT = Pattern.compile("\\b522[5-7]\\b");
    private static final Path README = Path.of("../../README.md");

    private final int portOffset = FreePorts.offsetFor(List.of(5225, 5226, 5227, 5325, 5326, 5327, 5425, 5426, 5427));

    @TempDir
    private Path directory;

    @Test
    void theOtherLinesWorkAfterTheClusterLine() throws Exception {
        Shell first = newShell();
        Process cluster = first.start("exec " + line("cluster") + " --port " + (FIRST_PORT + portOffset));
        try {
            await().atMost(RunningCommand.TIMEOUT)
                    .until(() -> LEADER.matcher(first.output()).find());
            int leader = Integer.parseInt(
                    LEADER.matcher(first.output()).results().toList().getLast().group(1));

            String token = run(inClusterBlock("acquire"));
            run(inClusterBlock("release").replace("5012", token));

            // The node at the default address need not be the leader.
            HostPort follower = new HostPort("127.0.0.1", FIRST_PORT + portOffset + (leader + 1) % 3);
            findAndForceTheLockAt(follower, run(inClusterBlock("acquire")));
            acquireAsTheConsoleDoesAt(follower);

            cluster.destroy();
            assertThat(cluster.onExit()).succeedsWithin(RunningCommand.TIMEOUT);
        } finally {
            Shell.kill(cluster);
        }
    }

    private void findAndForceTheLockAt(HostPort node, String token) throws Exception {
        String server = " --server " + node;
        run(line("watch") + " --seconds 1" + server);
        run(line("diagnose") + server);
        assertThat(run("echo yes | " + line("force-release") + server)).contains(token);
    }

    private static void acquireAsTheConsoleDoesAt(HostPort node) throws InterruptedException {
        Target target = Target.at(node);
        AcquireRequest request = new AcquireRequest(KeySet.of(Key.of("order:42")), 60, 60, 1);
        try (ObservedTable observed = ObservedTable.at(target, ObserverSubscription.EVERYTHING)) {
            assertThat(observed.snapshot(RunningCommand.TIMEOUT.toSeconds())).isPresent();
            try (TicketingClient client =
                    new TcpNetwork(Optional.empty()).client(target, observed.clientAddresses(), _ -> {})) {
                assertThat(client.acquire(request).join()).isInstanceOf(AcquireOutcome.Granted.class);
            }
        }
    }

    /** Returns this command's line from the code block that starts the cluster. */
    private String inClusterBlock(String command) throws IOException {
        String block = Pattern.compile("```")
                .splitAsStream(Files.readString(README))
                .filter(text -> text.contains("./ticketing cluster"))
                .findFirst()
                .orElseThrow();
        String lines = block.lines()
                .filter(line -> line.startsWith("./ticketing " + command))
                .collect(Collectors.joining("\n"));
        assertThat(lines).contains(command);
        return CLIENT_PORT
                .matcher(lines)
                .replaceAll(port -> String.valueOf(Integer.parseInt(port.group()) + portOffset));
    }

    /** Returns the README's first line with this command. */
    private static String line(String command) throws IOException {
        return Example.in("README.md", Files.readString(README)).stream()
                .filter(example -> example.command().equals(command))
                .findFirst()
                .orElseThrow()
                .line();
    }

    private String run(String line) throws Exception {
        String output = newShell().run(line + "\necho ended with $?");
        assertThat(output).as(line).endsWith("ended with 0\n");
        return output.substring(0, output.lastIndexOf("ended with")).strip();
    }

    private Shell newShell() throws IOException {
        return new Shell(Files.createTempDirectory(directory, "terminal"));
    }
}
