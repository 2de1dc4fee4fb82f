package io.ticketing.app.operations.analysis.serverstatus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.serverstatus.ServerStatus.NotChecked;
import io.ticketing.app.operations.analysis.serverstatus.ServerStatus.Obstacle;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.app.operations.settings.discovery.RememberedNodes;
import io.ticketing.app.operations.settings.keyring.TokenStore.Lookup;
import io.ticketing.app.operations.settings.names.OwnNames;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.observer.ObserverToken;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.loop.Clocks;
import io.ticketing.testing.TestPorts;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerCheckTest {
    private static final String TOKEN = "an observer token of some length";

    private Lookup stored = new Lookup.Found(Tokens.NONE);
    private ServerCheck check;

    @BeforeEach
    void createTheCheck(@TempDir Path folder) {
        check = new ServerCheck(
                _ -> stored,
                new RememberedNodes(new SettingsFile(folder.resolve("console.json")), () -> Profiles.NONE),
                _ -> OwnNames.NONE);
    }

    private static Target targetOf(TicketingServer server) {
        return new Target(
                "orders",
                server.addresses().getFirst().address(),
                server.observerAddress().orElseThrow());
    }

    private static Profile saved(Target target) {
        return Profile.of(target, "", ProfileMarks.NONE, TokenStorage.FILE);
    }

    @Test
    @Tag("slow")
    void aHangingHolderIsFoundFromTheContendedKeysAlone() throws InterruptedException {
        AtomicLong skippedNanos = new AtomicLong();
        Clocks clocks = new Clocks(() -> System.nanoTime() + skippedNanos.get(), InstantSource.system());
        KeySet key = KeySet.of(Key.of("payment:settle"));
        try (TicketingServer server = Servers.start(ServerConfig.sandbox(), clocks);
                NettyTicketingClient holder = Servers.client(server);
                NettyTicketingClient waiter = Servers.client(server)) {
            Profile profile = saved(targetOf(server));
            var _ = holder.acquire(new AcquireRequest(key, 0, 600, 1L << 32)).join();
            var _ = waiter.acquire(new AcquireRequest(key, 600, 600, 2L << 32));
            await().untilAsserted(() -> assertThat(((ServerStatus.Answered) check.of(profile)).waiters())
                    .hasValue(1));

            skippedNanos.set(TimeUnit.SECONDS.toNanos(25));

            assertThat(((ServerStatus.Answered) check.of(profile)).findings())
                    .extracting(Finding::kind)
                    .containsExactly(FindingKind.HANGING_HOLDER);
        }
    }

    @Test
    @Tag("slow")
    void aServerThatWantsATokenSaysWhatIsMissingUntilTheUserHasOpenedIt() throws InterruptedException {
        try (TicketingServer server =
                Servers.start(ServerConfig.sandbox().withObserverToken(ObserverToken.of(TOKEN)))) {
            Profile profile = saved(targetOf(server));
            assertThat(check.of(profile)).isEqualTo(new NotChecked(Obstacle.TOKEN));
            stored = new Lookup.Found(Tokens.of("", "another token"));
            assertThat(check.of(profile)).isEqualTo(new NotChecked(Obstacle.WRONG_TOKEN));
            stored = new Lookup.Failed(AppProblem.of("keyring.locked"));
            assertThat(check.of(profile)).isEqualTo(new NotChecked(Obstacle.KEYRING));
            stored = new Lookup.NeedsPassphrase(false);
            assertThat(check.of(profile)).isEqualTo(new NotChecked(Obstacle.PASSPHRASE));

            check.opened(targetOf(server).with(Tokens.of("", TOKEN)));

            assertThat(check.of(profile)).isInstanceOf(ServerStatus.Answered.class);
        }
    }

    @Test
    @Tag("slow")
    void aLockedTokenFileDoesNotMatterToAServerWithoutAnObserverToken() throws InterruptedException {
        stored = new Lookup.NeedsPassphrase(false);
        try (TicketingServer server = Servers.start()) {
            assertThat(check.of(saved(targetOf(server)))).isInstanceOf(ServerStatus.Answered.class);
        }
    }

    @Test
    void aTunnelCommandRunsOnlyOnceItIsConfirmed() throws InterruptedException {
        Profile profile = saved(new Target("orders", TestPorts.next(), TestPorts.next())
                .with(Tunnel.parse("command:ticketing-no-such-program {local} {port}")));

        assertThat(check.of(profile.withTunnelConfirmed(false))).isEqualTo(new NotChecked(Obstacle.UNCONFIRMED_TUNNEL));
        assertThat(check.of(profile)).isInstanceOf(ServerStatus.TunnelFailed.class);
    }

    @Test
    void aRefusedLoginIsToldFromAServerThatIsDownBehindAWorkingTunnel() {
        Problem denied = AppProblem.of("tunnel.output", AppProblem.of("tunnel.ssh.denied", "bastion"), "Denied.");
        Problem down = AppProblem.of("tunnel.ssh.forward.failed", "bastion", "db7:5325");

        assertThat(ServerCheck.unreachable(denied)).isEqualTo(new NotChecked(Obstacle.SSH_LOGIN));
        assertThat(ServerCheck.unreachable(down)).isEqualTo(new ServerStatus.Unreachable(down));
    }
}
