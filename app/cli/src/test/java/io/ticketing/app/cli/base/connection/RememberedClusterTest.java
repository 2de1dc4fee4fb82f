package io.ticketing.app.cli.base.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.operations.analysis.serverstatus.ServerCheck;
import io.ticketing.app.operations.analysis.serverstatus.ServerStatus;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.connection.tunnel.TunnelPrompts;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.app.operations.settings.discovery.NodeRecall;
import io.ticketing.app.operations.settings.discovery.RememberedNodes;
import io.ticketing.app.operations.settings.keyring.TokenStore.Lookup;
import io.ticketing.app.operations.settings.names.OwnNames;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.app.system.manual.ExampleNodes;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a real cluster that is saved by one node. It is one long test, because a cluster takes seconds to start. */
@Tag("clusters")
class RememberedClusterTest {
    private static final ConditionFactory SOON = await().atMost(RunningCommand.TIMEOUT);

    private final SettingsFile settings = SettingsFile.ofCurrentUser().orElseThrow();
    private final RememberedNodes memory = SavedServerLookup.rememberedNodes().orElseThrow();

    @AfterEach
    void forgetTheProfiles() {
        save();
    }

    @ParameterizedTest
    @EnumSource(WireVersion.class)
    void theConsoleTheStartPageAndTheCommandsReachItWhileThatNodeIsDown(WireVersion wire, @TempDir Path directory)
            throws Exception {
        ClusterPlan plan = FreePorts.planOn(wire, directory);
        Target target = Target.at(new HostPort("localhost", plan.client(0).port()))
                .named("prod")
                .withIdentity(plan.clientOptions().identity());
        Profile profile = Profile.of(target, "", ProfileMarks.NONE, TokenStorage.NONE);
        save(profile);
        try (ExampleNodes nodes = ExampleNodes.startCluster(plan)) {
            assertThatAConsoleOpens(target, plan);

            nodes.stop(0);

            assertThatAConsoleOpens(target, plan);
            assertThat(new ServerCheck(_ -> new Lookup.Found(Tokens.NONE), memory, _ -> OwnNames.NONE).of(profile))
                    .isInstanceOf(ServerStatus.Answered.class);
            assertThat(new RunningCommand("acquire", "job:1", "--profile", "prod")
                            .assertExitCode(0)
                            .err())
                    .contains("through the remembered node");
            assertThat(new RunningCommand("keys", "--profile", "prod")
                            .assertExitCode(0)
                            .out())
                    .contains("job:1");
            assertThat(new RunningCommand("keys", "--server", target.clientText())
                            .assertExitCode(ExitCode.NO_CONNECTION.number())
                            .err())
                    .doesNotContain("remembered");

            ProfileMarks readOnly = new ProfileMarks(ProfileMarks.Colour.NONE, false, true);
            save(profile, Profile.of(Target.at(plan.client(1)), "", readOnly, TokenStorage.NONE));
            assertThat(new RunningCommand("acquire", "job:2", "--profile", "prod")
                            .assertExitCode(2)
                            .err())
                    .contains("marked as read-only");
        }
    }

    private void assertThatAConsoleOpens(Target target, ClusterPlan plan) {
        try (Store store = new Store(System::nanoTime);
                SharedTunnel tunnel = SharedTunnel.open(target.tunnel(), TunnelPrompts.NONE);
                NodeRecall recall = new NodeRecall(store, memory, TunnelPrompts.NONE, _ -> {});
                var _ = store.listen(recall);
                var _ = new ObserveOnlyConnections(
                        store, target, ObserveOnlyConnections.SessionOpener.through(tunnel, target, "test"))) {
            SOON.untilAsserted(() -> {
                assertThat(store.state().link().isLive()).isTrue();
                assertThat(store.state().nodes().all())
                        .extracting(NodeState::id)
                        .containsExactly(target.observer(), plan.observer(1), plan.observer(2));
                assertThat(store.state().clientAddresses()).contains(plan.client(1), plan.client(2));
                assertThat(memory.of(target)).contains(plan.observer(1), plan.observer(2));
            });
        }
    }

    private void save(Profile... profiles) {
        assertThat(settings.save(Settings.DEFAULT.with(new Profiles(List.of(profiles)))))
                .isEmpty();
    }
}
