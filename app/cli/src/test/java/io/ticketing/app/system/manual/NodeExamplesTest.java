package io.ticketing.app.system.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.cli.testing.Shell;
import io.ticketing.app.system.interop.ManualCertificates;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.server.config.PeerTls;
import io.ticketing.server.config.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the examples for a cluster that is set up node by node, except the procedures that {@link ClusterManualTest}
 * follows.
 */
class NodeExamplesTest extends ExampleFixture {
    @AutoClose
    private ExampleNodes nodes;

    private Optional<PeerTls> peerTls = Optional.empty();
    private String environment = "";

    @BeforeEach
    void findPorts() {
        nodes = new ExampleNodes(directory);
    }

    static Stream<Example> examples() throws IOException {
        String page = Files.readString(ManualShell.PAGE);
        List<Example> followed = Example.in(
                ManualShell.PAGE.toString(), page.substring(page.indexOf("## " + ClusterManualTest.PRACTICE)));
        return Example.runnable().filter(example -> example.needsNodes() && !followed.contains(example));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void eachExampleWorksAsDocumented(Example example) throws Exception {
        example.arguments().stream().map(nodes::localized).forEach(arguments::add);
        environment = "export %s=%s cluster_peers=%s %s; "
                .formatted(
                        IdentityFingerprint.VARIABLE,
                        nodes.plan.fingerprint(),
                        nodes.plan.addressList(),
                        nodes.localized(example.variables()));
        if (arguments.contains("--raft-tls-ca")) {
            ManualCertificates.makeIn(directory);
            peerTls = Optional.of(new PeerTls(
                    directory.resolve("nodes-ca.pem"),
                    new TlsFiles(directory.resolve("node.pem"), directory.resolve("node.key"))));
        }
        Files.writeString(
                directory.resolve("server.yaml"), "cluster:\n  self: " + nodes.plan.client(0) + "\n  data-dir: data\n");

        switch (example.command().equals("members") ? arguments.get(1) : example.command()) {
            case "serve" -> servesAsTheThirdNode();
            case "drill" -> drillsWhileTheLeaderIsStopped();
            case "list" -> assertOutputOnCluster("slot 0", "slot 1", "slot 2", "leader");
            case "transfer" -> assertOutputOnCluster("slot " + arguments.get(2) + " leads now");
            case "remove" -> assertOutputOnCluster("slot " + arguments.get(2) + " does not belong");
            case "add" -> addsAReplacementNode(Integer.parseInt(arguments.get(2)));
            case "found" -> founds();
            case "recover" -> {
                assertSucceeds(environment + "ticketing members found --config server.yaml --yes && echo yes | ");
                assertThat(shell.output()).contains("Kept: the log");
            }
            default -> throw new AssertionError("Say here how this is run: " + example);
        }
    }

    private void startNodes(IntStream slots) {
        slots.forEach(slot -> nodes.startNode(slot, peerTls, /* joins= */ false));
        nodes.awaitLeader();
    }

    private void assertOutputOnCluster(String... words) throws Exception {
        startNodes(nodes.plan.slots());
        assertSucceeds(environment);
        assertThat(shell.output()).contains(words);
    }

    private void servesAsTheThirdNode() throws Exception {
        assertSucceedsAfter("serving \\S+ on ([\\d.:]+)", (node, self) -> {
            startNodes(nodes.plan
                    .slots()
                    .filter(slot -> !nodes.plan.client(slot).toString().equals(self)));
            node.destroy();
        });
    }

    private void drillsWhileTheLeaderIsStopped() throws Exception {
        startNodes(nodes.plan.slots());
        set("--seconds", "4");
        assertSucceedsAfter("Node (\\d) leads. Cause the fault now", (drill, leader) -> {
            drill.outputWriter().append('\n').flush();
            nodes.stop(Integer.parseInt(leader));
        });
    }

    private void addsAReplacementNode(int slot) throws Exception {
        startNodes(nodes.plan.slots());
        assertThat(shell.run(environment + "ticketing members remove " + slot)).contains("does not belong");
        nodes.stop(slot);
        nodes.startNode(slot, peerTls, /* joins= */ true);
        assertSucceeds(environment);
        nodes.awaitLeader();
    }

    private void founds() throws Exception {
        if (arguments.contains("--from")) {
            nodes.start(0, nodes.single(0));
            environment += "echo yes > answer; exec < answer; ";
            assertSucceedsAfter("(Stop that server now)", (_, _) -> nodes.stop(0));
        } else {
            assertSucceeds(environment + "echo yes | ");
        }
        assertThat(shell.output()).contains("members add 1 " + nodes.plan.raft(1));
    }

    /** The operator's reaction to a prompt. It receives the first group of the prompt's pattern. */
    private interface Reaction {
        void to(Process example, String group) throws IOException;
    }

    private void assertSucceedsAfter(String prompt, Reaction reaction) throws Exception {
        Process example = shell.start(environment + "exec " + line());
        try {
            Pattern expected = Pattern.compile(prompt);
            await().until(() ->
                    !example.isAlive() || expected.matcher(shell.output()).find());
            Matcher said = expected.matcher(shell.output());
            assertThat(said.find()).as(shell.output()).isTrue();
            reaction.to(example, said.group(1));
            assertThat(example.onExit()).succeedsWithin(RunningCommand.TIMEOUT);
            assertThat(example.exitValue()).as(shell.output()).isZero();
        } finally {
            Shell.kill(example);
        }
    }
}
