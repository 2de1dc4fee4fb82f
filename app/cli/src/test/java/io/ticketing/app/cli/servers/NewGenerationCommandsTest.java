package io.ticketing.app.cli.servers;

import static io.ticketing.server.config.ServerSettings.DATA_DIRECTORY;
import static io.ticketing.server.config.ServerSettings.SELF;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.cli.testing.TicketingProcess;
import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ClusterNode;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.TlsFiles;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.raft.GenerationBootstrap;
import io.ticketing.server.replica.Replica;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the output, the prompts and the files of {@code members found} and {@code members recover}. */
final class NewGenerationCommandsTest {
    private static final KeySet PAIR = KeySet.of(Key.of("a"), Key.of("b"));
    private static final long USED_NANOS = TimeUnit.SECONDS.toNanos(50);

    private final InputStream standardInput = System.in;
    private final AtomicLong jumpedNanos = new AtomicLong();

    @TempDir
    private Path directory;

    private ClusterPlan plan;

    @BeforeEach
    void findPorts() {
        plan = FreePorts.planOn(WireVersion.V0_3, directory);
    }

    @AfterEach
    void restoreStandardInput() {
        System.setIn(standardInput);
    }

    @Test
    void addingOnlyAHostOrAPortCompletesTheAddressFromItsSlot() {
        String peers = plan.addressList();
        new RunningCommand(
                        "members",
                        "found",
                        "--yes",
                        "--self",
                        self(),
                        "--peers",
                        peers,
                        "--data-dir",
                        directory.toString())
                .assertExitCode(0);
        ServerFlags flags = ServerFlags.NONE
                .with(ServerSettings.SELF, self())
                .with(ServerSettings.PEERS, peers)
                .with(ServerSettings.DATA_DIRECTORY, directory.toString());
        ServerConfig config =
                ((ConfigOutcome.Valid) ServerConfigReader.read(Optional.empty(), System.getenv(), flags)).config();
        List<ClusterNode> nodes = config.cluster().orElseThrow().nodes();
        Map<String, HostPort> meant = Map.of(
                "127.0.0.1",
                nodes.get(1).raft(),
                String.valueOf(nodes.get(2).raft().port()),
                nodes.get(2).raft());

        try (var _ = Servers.start(config)) {
            meant.forEach(
                    (typed, address) -> assertThat(new RunningCommand("members", "add", "1", typed, "--peers", peers)
                                    .assertExitCode(7)
                                    .err())
                            .contains("No node of this cluster answers at " + address + "."));
        }
    }

    @Test
    void aPortThatTakesConnectionsAndHangsUpIsWarnedOfBeforeTheQuestion() throws IOException {
        answer("no\n");
        try (ServerSocket wantsTls = new ServerSocket(plan.raft(1).port())) {
            Thread.startVirtualThread(() -> hangUpOnAll(wantsTls));

            assertThat(members("found").assertExitCode(8).err())
                    .containsSubsequence("The ports of the slots [1] are open", "Type yes");
        }
    }

    private static void hangUpOnAll(ServerSocket port) {
        try {
            while (true) {
                port.accept().close();
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    @Test
    void filesCreatedByRootGetTheParentDirectorysOwnerEvenAfterDeclining() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can give files away");
        UserPrincipal service =
                directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
        Files.setOwner(directory, service);
        directory = directory.resolve("nodes/first");
        answer("no\n");

        assertThat(members("found").assertExitCode(8).out()).contains("Data directory: " + directory);

        for (Path made : List.of(
                directory.resolve("node.lock"),
                directory,
                directory.resolve("..").normalize())) {
            assertThat(Files.getOwner(made)).isEqualTo(service);
        }
    }

    @Test
    void foundingNamesTheLossAsksAndExplainsHowToAddTheOtherNodes() {
        answer("Yes \n");
        RunningCommand found = members("found").assertExitCode(0);
        assertThat(found.err()).contains("Type yes to continue:");
        assertThat(found.out())
                .contains("Lost: any lock", "members add 1 " + plan.raft(1), "members add 2 " + plan.raft(2))
                .doesNotContain("members add 0");
        assertThat(members("found", "--yes").assertExitCode(2).err()).contains("already has data of a cluster");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no\n", "\n"})
    void anyOtherAnswerFoundsNothing(String typed) {
        answer(typed);
        assertThat(members("found").assertExitCode(8).err()).contains("Nothing was changed.");
        assertThat(members("recover", "--yes").assertExitCode(2).err()).contains("no data to recover");
    }

    @Test
    void recoveringPrintsWhatIsKeptAndChangesNothingUntilConfirmed() throws IOException {
        members("found", "--yes", "--above", "41").assertExitCode(0);
        answer("no\n");
        String declined = members("recover", "--above", "99").assertExitCode(8).out();
        assertThat(declined)
                .contains(
                        "Kept: the log up to term ",
                        ", entry 1; holders: 0",
                        "highest fencing token: 41.",
                        "Lost: every grant and release after");

        RunningCommand confirmed = members("recover", "--above", "99", "--yes").assertExitCode(0);
        assertThat(confirmed.out()).startsWith(declined).contains("kept in " + directory.resolve("given-up-"));
        assertThat(confirmed.err()).isEmpty();
        assertThat(written().progress().highestToken()).isEqualTo(99);
    }

    @Test
    void recoveringWarnsIfTheDataEndsBeforeWhatTheNodeHadCommitted() throws IOException {
        members("found", "--yes").assertExitCode(0);
        Files.createFile(directory.resolve("committed-7"));
        answer("no\n");

        assertThat(members("recover").assertExitCode(8).err()).contains("had committed entry 7", "another node");
    }

    @Test
    void wrongValuesAreNamed() {
        assertThat(members("found", "--above", "9223372036854775808")
                        .assertExitCode(2)
                        .err())
                .contains("below 2^63");
        assertThat(members("found", "--from", "127.0.0.1:x").assertExitCode(2).err())
                .contains("--from: A port must be a number");
        assertThat(new RunningCommand("members", "recover").assertExitCode(2).err())
                .contains("Identify the node as for serve");
    }

    @Test
    void aServerThatStopsHandsOverSetsOwnersTokensAndElapsedLeaseTime() throws IOException {
        Path token = Files.writeString(directory.resolve("token"), "secret");
        RunningCommand found;
        List<Long> owners;
        long beforeNanos = System.nanoTime();
        try (TicketingServer server = serverWithToken("secret");
                TicketingClient client = Servers.client(server)) {
            client.acquire(new AcquireRequest(PAIR, 60, 250, 7)).join();
            jumpedNanos.set(USED_NANOS);
            found = following(server.observerAddress().orElseThrow(), "--observer-token-file=" + token);
            client.acquire(new AcquireRequest(KeySet.of(Key.of("late")), 60, 200, 8))
                    .join();
            client.acquire(new AcquireRequest(KeySet.of(Key.of("released")), 60, 200, 9))
                    .join();
            client.release(new ReleaseRequest(KeySet.of(Key.of("released")), 3)).join();
            owners = List.of(ownerAt(server, "a"), ownerAt(server, "late"));
        }

        assertThat(found.assertExitCode(0).out())
                .contains("the server's final state; holders: 2; highest fencing token: 3.");
        Replica.Copy written = written();
        assertThat(written.progress().highestToken()).isEqualTo(3);
        assertThat(written.holders())
                .extracting(
                        InitialHolder::keys,
                        InitialHolder::owner,
                        InitialHolder::fencingToken,
                        InitialHolder::leaseNanos)
                .containsExactlyInAnyOrder(
                        tuple(PAIR, owners.getFirst(), 1L, 250_000_000_000L),
                        tuple(KeySet.of(Key.of("late")), owners.getLast(), 2L, 200_000_000_000L));
        assertThat(written.holders().stream()
                                .mapToLong(InitialHolder::grantedNanos)
                                .min()
                                .orElseThrow()
                        + USED_NANOS)
                .isBetween(beforeNanos, System.nanoTime());
    }

    @Test
    void aRecoveryKeepsTheHoldersAddresses() throws IOException {
        foundFromAServerWithOneLock();

        members("recover", "--yes").assertExitCode(0);

        assertThat(written().holders())
                .extracting(held -> held.grantee().address())
                .singleElement(STRING)
                .startsWith("127.0.0.1:");
    }

    private void foundFromAServerWithOneLock() throws IOException {
        RunningCommand found;
        Path token = Files.writeString(directory.resolve("token"), "secret");
        try (TicketingServer server = serverWithToken("secret");
                TicketingClient client = Servers.client(server)) {
            client.acquire(new AcquireRequest(PAIR, 60, 250, 7)).join();
            found = following(server.observerAddress().orElseThrow(), "--above=5", "--observer-token-file=" + token);
        }
        found.assertExitCode(0);
    }

    @Test
    @Tag("clusters")
    void aKilledServerYieldsTheLastSeenStateAWarningAndExitCode13() throws IOException {
        Process server = TicketingProcess.of(
                        "serve", "--listen", "0.3=" + self(), "--consecutive-tokens", "--in-memory")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        RunningCommand found;
        try {
            assertThat(server.inputReader().readLine()).startsWith("serving");
            new RunningCommand("acquire", "a", "--lease", "600", "--server", self()).assertExitCode(0);
            found = following(plan.observer(0), "--above=5");
        } finally {
            server.destroyForcibly();
        }
        assertThat(found.assertExitCode(13).err())
                .contains("last grants and releases may be missing", "wait for the longest lease");
        assertThat(written().holders()).hasSize(1);
        assertThat(written().progress().highestToken()).isEqualTo(1_000_000_001L);
    }

    @Test
    void aServerWithTlsIsFollowedToItsEnd() throws Exception {
        X509Bundle bundle = new CertificateBuilder()
                .ecp256()
                .subject("CN=server")
                .addSanIpAddress("127.0.0.1")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        Path pem = Files.writeString(directory.resolve("cert.pem"), bundle.getCertificatePathPEM());
        TlsFiles tls = new TlsFiles(pem, Files.writeString(directory.resolve("key.pem"), bundle.getPrivateKeyPEM()));
        RunningCommand found;
        try (TicketingServer server = Servers.start(ServerConfig.sandbox().withTls(tls))) {
            found = following(server.observerAddress().orElseThrow(), "--tls-ca=" + pem);
        }
        assertThat(found.assertExitCode(0).out()).contains("the server's final state");
    }

    @Test
    void aServerThatCannotBeReadFoundsNothing() {
        members("found", "--yes", "--from=" + plan.observer(0)).assertExitCode(6);
        try (TicketingServer server = serverWithToken("another")) {
            assertThat(members(
                                    "found",
                                    "--yes",
                                    "--from=" + server.observerAddress().orElseThrow())
                            .assertExitCode(6)
                            .err())
                    .contains("observer token", "Nothing was changed.");
        }
        assertThatThrownBy(this::written).hasMessageContaining("no data");
    }

    /**
     * Reads the owner id from the server's lock table, because protocol version 0.4 does not transmit the owner id of a
     * request.
     */
    private static long ownerAt(TicketingServer server, String key) {
        return CompletableFuture.supplyAsync(() -> server.loop().state().view(Key.of(key)), server.loop())
                .join()
                .map(KeyView::holder)
                .orElseThrow()
                .owner();
    }

    private TicketingServer serverWithToken(String observerToken) {
        HostPort free = HostPort.DEFAULT.withPort(0);
        ServerConfig config = new ServerConfig(
                        List.of(new Listener(WireVersion.V0_4, free)),
                        Optional.of(free),
                        LockLimits.DEFAULT,
                        ClientToken.NONE)
                .withObserverToken(ObserverToken.of(observerToken));
        long startNanos = System.nanoTime();
        Clocks clocks = new Clocks(() -> System.nanoTime() - startNanos + jumpedNanos.get(), InstantSource.system());
        return Servers.start(config, clocks);
    }

    private RunningCommand following(HostPort observer, String... flags) {
        RunningCommand found = members(
                "found",
                Stream.concat(Stream.of("--yes", "--from=" + observer), Stream.of(flags))
                        .toArray(String[]::new));
        await().atMost(RunningCommand.TIMEOUT)
                .untilAsserted(() -> assertThat(found.out()).as(found.err()).contains("Stop that server now"));
        return found;
    }

    private RunningCommand members(String action, String... flags) {
        return new RunningCommand(Stream.concat(
                        Stream.of(
                                "members",
                                action,
                                "--self",
                                self(),
                                "--peers",
                                plan.addressList(),
                                "--data-dir",
                                directory.toString()),
                        Stream.of(flags))
                .toArray(String[]::new));
    }

    private String self() {
        return plan.clients().getFirst().toString();
    }

    private Replica.Copy written() throws IOException {
        ServerFlags node = ServerFlags.NONE
                .with(SELF, self())
                .with(ServerSettings.PEERS, List.of(plan.addressList()))
                .with(DATA_DIRECTORY, directory.toString());
        var read = (ConfigOutcome.Valid) ServerConfigReader.read(Optional.empty(), System.getenv(), node);
        try (GenerationBootstrap generation =
                GenerationBootstrap.recovering(read.config().cluster().orElseThrow())) {
            return generation.recoveredState();
        }
    }

    private static void answer(String typed) {
        System.setIn(new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8)));
    }
}
