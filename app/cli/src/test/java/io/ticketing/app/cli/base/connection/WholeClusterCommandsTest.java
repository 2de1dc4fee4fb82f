package io.ticketing.app.cli.base.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the observing commands against three real node processes. It is one long test, because a cluster takes seconds
 * to start.
 */
@Tag("clusters")
class WholeClusterCommandsTest {
    private static final ConditionFactory SOON = await().atMost(RunningCommand.TIMEOUT);

    @TempDir
    private Path directory;

    @Test
    void keysWatchForceReleaseAndRecordFindTheLeaderFromAFollowerAndAfterItsDeath() throws Exception {
        ClusterPlan plan = FreePorts.planOn(WireVersion.V0_3, directory);
        try (LocalCluster cluster = new LocalCluster(plan, new NodeEvents() {})) {
            cluster.start();
            cluster.awaitCaughtUp(ObserverToken.NONE, RunningCommand.TIMEOUT);
            int leader = leaderOf(plan);
            String follower = "localhost:" + plan.client((leader + 1) % 3).port();
            String leaderFirst = plan.slots()
                    .mapToObj(slot -> plan.client((leader + slot) % 3).toString())
                    .collect(Collectors.joining(","));
            String file = directory.resolve("both.rec").toString();
            try (RunningCommand watch = new RunningCommand("watch", "--events", "--prefix", "look:", "-s", follower);
                    RunningCommand record = new RunningCommand("record", "-s", follower, file)) {
                SOON.until(() -> record.err().contains("recording " + plan.observer(leader)));
                SOON.until(() -> isSeen(watch, plan));
                waitersAreSeenAndTheKeyHandedOver(plan, follower, "look:before");
                SOON.until(() -> watch.out().contains("look:before"));

                aMarkOfTheLeaderCountsThroughAFollower(plan.client(leader), follower);

                cluster.node(leader).kill();
                SOON.until(
                        () -> watch.err().contains("leads now") && record.err().contains("leads now"));
                new RunningCommand("acquire", "other", "-s", plan.addressList()).assertExitCode(0);
                waitersAreSeenAndTheKeyHandedOver(plan, leaderFirst, "look:after");
                assertThat(questionOfForceRelease(follower, "look:before"))
                        .containsPattern("held by 127.0.0.1:\\d+ \\(owner 2\\)");

                SOON.untilAsserted(
                        () -> assertThat(watch.out()).contains("look:after").doesNotContain("other"));
                SOON.untilAsserted(() -> assertThat(new RunningCommand("replay", file)
                                .assertExitCode(0)
                                .out())
                        .contains("look:before", "look:after"));
            }
        }
    }

    private static void aMarkOfTheLeaderCountsThroughAFollower(HostPort leader, String follower) {
        SettingsFile settings = SettingsFile.ofCurrentUser().orElseThrow();
        Profile readOnly = Profile.of(
                Target.at(leader), "", new ProfileMarks(ProfileMarks.Colour.NONE, false, true), TokenStorage.NONE);
        try {
            assertThat(settings.save(Settings.DEFAULT.with(new Profiles(List.of(readOnly)))))
                    .isEmpty();
            assertThat(new RunningCommand("force-release", "k", "-s", follower)
                            .assertExitCode(2)
                            .err())
                    .contains("marked as read-only");
        } finally {
            settings.save(Settings.DEFAULT);
        }
    }

    private static int leaderOf(ClusterPlan plan) throws InterruptedException {
        try (ObservedTable observed = ObservedTable.at(Target.at(plan.client(0)), ObserverSubscription.EVERYTHING)) {
            assertThat(observed.snapshot(RunningCommand.TIMEOUT.toSeconds())).isPresent();
            return observed.nodes().leader().orElseThrow().slot();
        }
    }

    private static boolean isSeen(RunningCommand watch, ClusterPlan plan) {
        new RunningCommand("release", "look:probe", "1", "-s", plan.addressList()).assertExitCode(5);
        return watch.out().contains("look:probe");
    }

    private static void waitersAreSeenAndTheKeyHandedOver(ClusterPlan plan, String server, String key) {
        try (NettyTicketingClient client =
                NettyTicketingClient.open(ClientOptions.to(plan.client(0)).withAddresses(plan.clients()))) {
            KeySet keys = KeySet.of(Key.of(key));
            assertThat(client.acquire(new AcquireRequest(keys, 120, 240, 1)).join())
                    .isInstanceOf(AcquireOutcome.Granted.class);
            CompletableFuture<AcquireOutcome> waiter = client.acquire(new AcquireRequest(keys, 120, 240, 2));
            SOON.untilAsserted(() -> assertThat(new RunningCommand("keys", "--contended", "--json", "-s", server)
                            .assertExitCode(0)
                            .out())
                    .contains(key, "\"waiters\":1"));

            assertThat(questionOfForceRelease(server, key)).containsAnyOf("(owner 2).", "1 wait for it.");
            assertThat(waiter.join()).isInstanceOf(AcquireOutcome.Granted.class);
        }
    }

    private static String questionOfForceRelease(String server, String key) {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream("yes\n".getBytes(StandardCharsets.UTF_8)));
        try {
            return new RunningCommand("force-release", key, "-s", server)
                    .assertExitCode(0)
                    .err();
        } finally {
            System.setIn(before);
        }
    }
}
