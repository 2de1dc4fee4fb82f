package io.ticketing.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.wire.v03.reply.LeaderChanged;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a client that is given the address of node 0 alone. */
class NodeFinderTest implements NodeFinder {
    private final ClientFixture fixture = new ClientFixture();
    private final CompletableFuture<List<HostPort>> lookedUp = new CompletableFuture<>();
    private final Map<HostPort, HostPort> forwarded = new HashMap<>();
    private final List<HostPort> dialled = new ArrayList<>();
    private boolean isAllowed = true;
    private FakeCluster cluster;
    private NettyTicketingClient client;
    private long owner;

    @Override
    public boolean allows(HostPort from, HostPort named) {
        return isAllowed;
    }

    @Override
    public CompletionStage<List<HostPort>> lookUp(boolean isNeeded) {
        return lookedUp;
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    /** Behind a forwarded port, the leader's address can belong to another cluster, whose leader announces it too. */
    @Test
    void anAddressThatOnlyARedirectNamesIsNeverDialled() {
        start(WireVersion.V0_3, 2);
        lookedUp.complete(List.of());

        assertThat(acquire(Duration.ofSeconds(10)))
                .isCompletedWithValue(new AcquireOutcome.Moved(cluster.advertised.get(2)));
        assertThat(dialled).containsOnly(cluster.advertised.getFirst());
    }

    @ParameterizedTest
    @EnumSource
    void aTryWaitsForASlowLookUp(WireVersion wire) {
        start(wire, 2);
        CompletableFuture<AcquireOutcome> outcome = acquire(Duration.ofSeconds(6));

        lookedUp.complete(cluster.advertised);
        cluster.run(Duration.ofSeconds(1));

        assertThat(outcome).isCompletedWithValue(grantedBy(2));
    }

    @ParameterizedTest
    @EnumSource
    void theGivenNodeMayFailOnceItHasAnswered(WireVersion wire) {
        start(wire, 0);
        lookedUp.complete(cluster.advertised);
        assertThat(acquire(Duration.ZERO)).isCompletedWithValue(grantedBy(0));

        cluster.elect(2);
        cluster.kill(0);

        assertThat(acquire(Duration.ofSeconds(2))).isCompletedWithValue(grantedBy(2));
    }

    @ParameterizedTest
    @EnumSource
    void anAddressThatIsNotAllowedIsNeverDialled(WireVersion wire) {
        isAllowed = false;
        start(wire, 2);
        lookedUp.complete(cluster.advertised);

        assertThat(acquire(Duration.ofSeconds(3)).getNow(null))
                .isNotNull()
                .isNotInstanceOf(AcquireOutcome.Granted.class);
        assertThat(dialled).containsOnly(cluster.advertised.getFirst());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anotherServerAtTheLeadersAddressGetsNoRequest(boolean isOfAnotherCluster) {
        HostPort elsewhere = fixture.address("stranger");
        ScriptedServer stranger = fixture.serve(elsewhere);
        start(WireVersion.V0_3, 2);
        forwarded.put(cluster.advertised.get(2), elsewhere);
        lookedUp.complete(cluster.advertised);

        CompletableFuture<AcquireOutcome> outcome = acquire(Duration.ZERO);
        if (isOfAnotherCluster) {
            stranger.peer().reply(new LeaderChanged("other:5225"));
        }
        cluster.run(Duration.ofSeconds(10));

        assertThat(stranger.peers())
                .isNotEmpty()
                .allSatisfy(peer -> assertThat(peer.requests()).isEmpty());
        assertThat(outcome.getNow(null)).isNotNull().isNotInstanceOf(AcquireOutcome.Granted.class);
    }

    private void start(WireVersion wire, int leader) {
        cluster = new FakeCluster(fixture, wire, 3);
        cluster.elect(leader);
        fixture.finder = Optional.of(this);
        client = fixture.open(
                ClientOptions.to(cluster.advertised.getFirst())
                        .withIdentity(Optional.of(IdentityFingerprint.parse("ab".repeat(32)))),
                (address, _) -> {
                    dialled.add(address);
                    return forwarded.getOrDefault(address, address);
                });
    }

    private CompletableFuture<AcquireOutcome> acquire(Duration time) {
        cluster.settle();
        var outcome = client.acquire(ClientFixture.acquire("k", 0, ++owner));
        cluster.run(time);
        return outcome;
    }

    private static AcquireOutcome grantedBy(int slot) {
        return new AcquireOutcome.Granted(slot + 1);
    }
}
