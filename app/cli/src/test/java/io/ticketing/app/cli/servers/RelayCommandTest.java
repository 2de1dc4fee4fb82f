package io.ticketing.app.cli.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.system.manual.ExampleFixture;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class RelayCommandTest {
    private static final Pattern READY = Pattern.compile("relaying to \\S+ on (\\S+)\\Robservers on (\\S+)\\R");

    @Test
    void aLockThatWasTakenThroughTheRelayIsListedAndCanBeReleasedByForce() {
        try (TicketingServer server = ExampleFixture.start(ServerConfig.sandbox());
                RunningCommand relay = new RunningCommand(
                        "relay",
                        "--listen",
                        "127.0.0.1:0",
                        "--server",
                        server.addresses().getFirst().address().toString())) {
            Matcher ready =
                    await().atMost(RunningCommand.TIMEOUT).until(() -> READY.matcher(relay.out()), Matcher::matches);
            String clients = "--server=" + ready.group(1);
            String observer = "--observer=" + ready.group(2);

            String token = run("acquire", "order:42", "--lease", "240", clients).strip();
            assertThat(run("keys", clients, observer)).contains("order:42", token);

            run("force-release", "order:42", "--token", token, "--yes", clients, observer);
            assertThat(run("keys", clients, observer)).doesNotContain("order:42");
        }
    }

    private static String run(String... arguments) {
        return new RunningCommand(arguments).assertExitCode(0).out();
    }

    @Test
    void listsOfDifferentLengthsAreAUsageError() {
        assertThat(new RunningCommand("relay", "--listen", "6225", "--server", "5225,5226")
                        .assertExitCode(2)
                        .err())
                .contains("Give one address for each node");
    }
}
