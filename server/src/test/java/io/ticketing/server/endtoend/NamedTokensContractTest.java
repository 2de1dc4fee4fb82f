package io.ticketing.server.endtoend;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.Refusal;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a server with a directory of named client tokens, and what its observers learn from the names. */
class NamedTokensContractTest extends WireContract {
    private static final String BILLING = "the-old-secret-of-billing";
    private static final String BILLING_NEXT = "the-new-secret-of-billing";
    private static final String ANN = "the-secret-of-an-operator";
    private static final String UNNAMED = "the-secret-without-a-name";

    @TempDir
    private Path tokens;

    private ServerFlags flags;

    @BeforeEach
    void writeTokens() throws IOException {
        Files.writeString(tokens.resolve("billing"), BILLING);
        Files.writeString(tokens.resolve("ann"), ANN);
        flags = ServerFlags.NONE.with(ServerSettings.CLIENT_TOKENS_DIRECTORY, tokens.toString());
    }

    @Test
    void aClientWithoutOneOfTheTokensIsRefused() {
        serve();

        assertThat(isAccepted(BILLING)).isTrue();
        assertThat(isAccepted(ANN)).isTrue();
        assertThat(isAccepted("")).isFalse();
        assertThat(isAccepted(UNNAMED)).isFalse();
    }

    @Test
    void observersSeeTheNamesOfHoldersAndWaiters() {
        serveBesideTheUnnamedToken();
        take(client(BILLING), "k");
        var _ = queue(client(ANN), "k");
        var _ = queue(client(UNNAMED), "k");

        ReportedKey key = keyWithQueue();

        assertThat(key.holder().address()).startsWith("billing@127.0.0.1:");
        assertThat(key.queue())
                .map(waiter -> ClientAddress.tokenName(waiter.address()))
                .containsExactly("ann", "");
    }

    @Test
    void aReleaseUnderAnotherNameIsForcedEvenIfTheHolderIsGone() {
        serve();
        TicketingClient holder = client(BILLING);
        long token = take(holder, "k");
        holder.close();
        server.awaitConnections(0);

        ReportedEvent release = releaseBy(ANN, token);

        assertThat(release.forced()).isTrue();
        assertThat(release.address()).startsWith("ann@127.0.0.1:");
        assertThat(release.holderAddress()).startsWith("billing@127.0.0.1:");
    }

    @Test
    void aReleaseOverAnotherConnectionOfTheSameNameIsNotForced() throws IOException {
        Files.writeString(tokens.resolve("billing.next"), BILLING_NEXT);
        serve();

        ReportedEvent release = releaseBy(BILLING_NEXT, take(client(BILLING), "k"));

        assertThat(release.forced()).isFalse();
        assertThat(release.holderAddress()).startsWith("billing@").isNotEqualTo(release.address());
    }

    @Test
    void theUnnamedTokenIsNoEvidenceOfForce() {
        serveBesideTheUnnamedToken();

        assertThat(releaseBy(ANN, take(client(UNNAMED), "k")).forced()).isFalse();
        assertThat(releaseBy(UNNAMED, take(client(ANN), "k")).forced()).isFalse();
    }

    @Test
    @Tag("slow")
    void aRenamedTokenIsNoEvidenceOfForce() throws IOException {
        serve();
        long token = take(client(BILLING), "k");
        try (LogLines log = new LogLines()) {
            Files.move(tokens.resolve("billing"), tokens.resolve("payments"));
            awaitLine(log, "are in use: ann, payments");
        }

        ReportedEvent release = releaseBy(BILLING, token);

        assertThat(release.address()).startsWith("payments@");
        assertThat(release.forced()).isFalse();
    }

    @Test
    @Tag("slow")
    void theHoldersNameOutlastsARestartButDoesNotProveAForceRelease(@TempDir Path data) {
        flags = flags.with(ServerSettings.DATA_DIRECTORY, data.toString());
        serve();
        long token = take(client(BILLING), "k");
        server.close();
        serve();

        ReportedEvent release = releaseBy(ANN, token);

        assertThat(release.address()).startsWith("ann@");
        assertThat(release.holderAddress()).startsWith("billing@127.0.0.1:");
        assertThat(release.forced()).isFalse();
        server.close();
    }

    @Test
    @Tag("slow")
    void removingATokenClosesItsConnectionsDropsItsWaitersAndKeepsItsLocks() throws IOException {
        serve();
        TicketingClient billing = client(BILLING);
        TicketingClient ann = client(ANN);
        take(billing, "held");
        long token = take(ann, "k");
        CompletableFuture<AcquireOutcome> waiting = queue(billing, "k");

        try (LogLines log = new LogLines()) {
            Files.delete(tokens.resolve("billing"));
            awaitLine(log, "a client token of billing was removed while in use");
        }

        assertThat(awaitState(billing, ConnectionState.Rejected.class).refusal().reason())
                .isEqualTo(Refusal.Reason.AUTH_FAILED);
        assertThat(outcome(waiting)).isNotInstanceOf(AcquireOutcome.Granted.class);
        assertThat(server.waiters()).isZero();
        assertThat(server.ownerOf("held")).isPresent();
        releases(ann, "k", token);
    }

    @Test
    @Tag("slow")
    void anEmptiedDirectoryAdmitsNobodyNewAndIsAWarningOfTheHealthCheck() throws IOException {
        flags = flags.with(ServerSettings.METRICS, "127.0.0.1:0");
        serve();

        Files.delete(tokens.resolve("billing"));
        Files.delete(tokens.resolve("ann"));

        await().ignoreExceptions().until(() -> readiness().contains("the previous tokens are still accepted"));
        assertThat(isAccepted("")).isFalse();
        assertThat(isAccepted(ANN)).isTrue();
    }

    @Test
    @Tag("slow")
    void aTokenIsRotatedUnderLoadWithoutAFailedRequest() throws IOException {
        serve();
        AtomicBoolean isOver = new AtomicBoolean();
        AtomicBoolean isReplaced = new AtomicBoolean();
        CompletableFuture<Void> bystander = load(client(ANN), 1, isOver);
        TicketingClient old = client(BILLING);
        CompletableFuture<Void> oldInstance = load(old, 2, isReplaced);

        Files.writeString(tokens.resolve("billing.next"), BILLING_NEXT);
        await().until(() -> isAccepted(BILLING_NEXT));
        CompletableFuture<Void> newInstance = load(client(BILLING_NEXT), 3, isOver);
        isReplaced.set(true);
        outcome(oldInstance);
        old.close();
        Files.move(tokens.resolve("billing.next"), tokens.resolve("billing"), ATOMIC_MOVE);
        await().until(() -> !isAccepted(BILLING));
        server.awaitCount(MatrixRow.R1, server.count(MatrixRow.R1) + 100);
        isOver.set(true);

        outcome(bystander);
        outcome(newInstance);
        assertThat(server.count(MatrixRow.DISCONNECT)).isZero();
    }

    /** Acquires and releases one key until told to stop. The future fails at the first request that fails. */
    private static CompletableFuture<Void> load(TicketingClient client, long instance, AtomicBoolean stop) {
        return CompletableFuture.runAsync(
                () -> {
                    for (long owner = instance << 32; !stop.get(); owner++) {
                        AcquireRequest request = new AcquireRequest(keys("k"), 30, 30, owner);
                        releases(client, "k", granted(client.acquire(request)));
                    }
                },
                task -> Thread.ofPlatform().daemon().start(task));
    }

    private void serve() {
        replaceServer(TestServer.start(flags, Map.of()));
    }

    private void serveBesideTheUnnamedToken() {
        replaceServer(TestServer.start(flags, Map.of("TICKETING_CLIENT_TOKEN", UNNAMED)));
    }

    private TicketingClient client(String token) {
        return connected(options().withClientToken(ClientToken.of(token)));
    }

    /** Sends a request, because wire 0.3 does not confirm a handshake. */
    private boolean isAccepted(String token) {
        try (TicketingClient client = open(options().withClientToken(ClientToken.of(token)))) {
            return !(outcome(ask(client, "probe", 0)) instanceof AcquireOutcome.Refused);
        }
    }

    private static void awaitLine(LogLines log, String part) {
        await().until(() -> log.lines().stream().anyMatch(line -> line.contains(part)));
    }

    private String readiness() throws IOException {
        URI page = URI.create("http://" + server.read(it -> it.metricsAddress().orElseThrow()) + "/health/ready");
        try (InputStream body = page.toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Releases the key "k" over a new connection, and returns the event that an observer gets. */
    private ReportedEvent releaseBy(String clientToken, long fencingToken) {
        List<Signal> signals = new CopyOnWriteArrayList<>();
        try (var _ = observe(signals)) {
            await().until(() -> signals.stream().anyMatch(Signal.Snapshot.class::isInstance));
            releases(client(clientToken), "k", fencingToken);
            return await().until(() -> releaseIn(signals, fencingToken), Optional::isPresent)
                    .orElseThrow();
        }
    }

    private static Optional<ReportedEvent> releaseIn(List<Signal> signals, long fencingToken) {
        return signals.stream()
                .flatMap(signal -> signal instanceof Signal.Events batch ? batch.events().stream() : Stream.empty())
                .filter(event -> event.kind() == ObservedEvent.Kind.RELEASED && event.fencingToken() == fencingToken)
                .findFirst();
    }

    private ReportedKey keyWithQueue() {
        List<Signal> signals = new CopyOnWriteArrayList<>();
        try (var _ = observe(signals)) {
            return await().until(
                            () -> signals.stream()
                                    .flatMap(signal -> switch (signal) {
                                        case Signal.Snapshot snapshot -> snapshot.keys().stream();
                                        case Signal.Delta delta -> delta.changed().stream();
                                        default -> Stream.<ReportedKey>empty();
                                    })
                                    .filter(key -> !key.queue().isEmpty())
                                    .findFirst(),
                            Optional::isPresent)
                    .orElseThrow();
        }
    }

    private ObserverClient observe(List<Signal> signals) {
        return ObserverClient.start(
                ObserverOptions.to(server.read(it -> it.observerAddress().orElseThrow()), "test"),
                ObserverSubscription.EVERYTHING.withQueuesOf(Set.of(Key.of("k"))),
                signals::add);
    }
}
