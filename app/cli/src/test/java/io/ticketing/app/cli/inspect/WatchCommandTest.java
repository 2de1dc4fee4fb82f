package io.ticketing.app.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.CommandLines;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.TicketingServer;
import io.ticketing.testing.TestPorts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code watch --fail-if} against a server. */
class WatchCommandTest {
    @AutoClose
    private static final TicketingServer SERVER = Servers.start();

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private static String client() {
        return SERVER.addresses().getFirst().address().toString();
    }

    private int watch(String... more) {
        return run(client(), SERVER.observerAddress().orElseThrow().toString(), more);
    }

    private int run(String client, String observer, String... more) {
        List<String> arguments = new ArrayList<>(List.of("watch", "--server", client, "--observer", observer));
        arguments.addAll(List.of(more));
        return CommandLines.run(new PrintWriter(out), new PrintWriter(err), arguments.toArray(String[]::new));
    }

    @Test
    void waitersOfAKeyAreFoundAndTheKeyNamed() {
        try (NettyTicketingClient client = Servers.client(SERVER)) {
            queueTwo(client, "order:42");

            assertThat(watch("--fail-if", "waiters>1", "--json")).isEqualTo(12);
            assertThat(out.toString()).contains("\"threshold\":\"waiters>1\",\"key\":\"order:42\",\"worst\":2.0}");

            queueTwo(client, "stock:7");
            out.getBuffer().setLength(0);
            assertThat(watch("--fail-if", "waiters>1", "--prefix", "stock:")).isEqualTo(12);
            assertThat(out.toString()).contains("stock:7").doesNotContain("order:42");
        }
    }

    private static void queueTwo(NettyTicketingClient client, String name) {
        KeySet key = KeySet.of(Key.of(name));
        client.acquire(new AcquireRequest(key, 240, 240, 1)).join();
        var _ = client.acquire(new AcquireRequest(key, 240, 240, 2));
        var _ = client.acquire(new AcquireRequest(key, 240, 240, 3));
    }

    @Test
    @Tag("slow")
    void noExceededThresholdExitsWithCode0AndPrintsNothing() {
        assertThat(watch("--fail-if", "expiries>3/min", "--fail-if", "node-down", "--seconds", "5"))
                .isZero();
        assertThat(out.toString() + err).isEmpty();
    }

    @Test
    void aClosedPortExitsWithCode6() {
        String nobody = TestPorts.next().toString();
        assertThat(run(nobody, nobody, "--fail-if", "waiters>1", "--seconds", "1"))
                .isEqualTo(6);
        assertThat(err.toString()).contains("The server cannot be observed");
    }

    @Test
    void watchingEventsOfAServerThatWasNeverSeenExitsWithCode6() {
        String nobody = TestPorts.next().toString();
        assertThat(run(nobody, nobody, "--events", "--seconds", "1")).isEqualTo(6);
        assertThat(err.toString()).contains("The server could not be observed within 1 s");
    }

    @Test
    void anInvalidThresholdExitsWithCode2AndShowsTheErrorPosition() {
        assertThat(watch("--fail-if", "waiters>ten")).isEqualTo(2);
        assertThat(err.toString())
                .contains("expected a whole number up to 9999999, such as 10 at character 9, but found \"ten\"");
    }

    @Test
    void combiningEventsWithThresholdsExitsWithCode2() {
        assertThat(watch("--fail-if", "node-down", "--events")).isEqualTo(2);
        assertThat(err.toString()).contains("cannot be combined with --events or --csv");
    }

    @Test
    void aTableOptionIsReportedAsHavingNoEffectOnLineOutput() {
        String nobody = TestPorts.next().toString();
        run(nobody, nobody, "--contended", "--seconds", "1");
        assertThat(err.toString()).contains("--contended has no effect on events");
    }
}
