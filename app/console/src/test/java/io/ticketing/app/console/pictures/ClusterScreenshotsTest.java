package io.ticketing.app.console.pictures;

import static io.ticketing.app.console.testing.UiRobot.isShown;
import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.state.ClusterObservations.counting;
import static io.ticketing.app.operations.state.ClusterObservations.figures;
import static io.ticketing.app.operations.state.ClusterObservations.follows;
import static io.ticketing.app.operations.state.ClusterObservations.leads;
import static io.ticketing.app.operations.state.ClusterObservations.lost;
import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static io.ticketing.app.operations.state.ClusterObservations.statisticsSignal;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Takes screenshots of a cluster that is healthy, has a follower whose keys differ from the leader's, has no leader, or
 * has nodes with different states at the same log index.
 */
@Tag("pictures")
class ClusterScreenshotsTest extends ConsoleTestBase {

    @ParameterizedTest
    @CsvSource({
        "LIGHT, 1280, 800",
        "DARK, 1280, 800",
        "LIGHT, 1024, 700",
        "DARK, 1024, 700",
        "LIGHT, 1000, 640",
        "DARK, 1000, 640"
    })
    void everyStateOfAClusterDraws(Theme theme, double width, double height) throws Exception {
        openConsole(theme, width, height);
        String suffix = theme.name().toLowerCase(Locale.ROOT) + "-" + (int) width;
        console.open("nodes");
        Screenshots.take("nodes-empty-" + suffix, console.window);
        lead();
        console.open("nodes");
        Screenshots.take("nodes-" + suffix, console.window);
        compare();
        Screenshots.take("nodes-replica-" + suffix, console.window);
        beLeaderless();
        Screenshots.take("nodes-leaderless-" + suffix, console.window);
        console.open("keys");
        Screenshots.take("keys-leaderless-" + suffix, console.window);
        console.open("nodes");
        differ();
        Screenshots.take("nodes-differ-" + suffix, console.window);
    }

    private void lead() throws Exception {
        console.connectCluster();
        for (int step = 0; step < 2; step++) {
            send(
                    1,
                    counting(follows(0, 13, 18_204), 0, step * SECOND)
                            .setConnections(2)
                            .setLeaderClaimMillis(610_000));
            send(
                    2,
                    counting(follows(0, 13, 18_201), 0, step * SECOND)
                            .setConnections(3)
                            .setLeaderClaimMillis(609_000));
            send(
                    0,
                    counting(leads(0, 13, 18_204), step * 1_204L, step * SECOND)
                            .setConnections(13)
                            .setWaiters(4)
                            .setLeaderClaimMillis(611_000));
        }
        for (int slot = 0; slot < 3; slot++) {
            console.network.send(observer(slot), new Signal.RoundTrip(420_000 + slot * 90_000, 12 - slot));
        }
        await().until(() -> console.network.asked(observer(0)).keys());
        // Repeat the snapshot, because a node answers each subscription and only the console knows which one is the
        // last.
        await().until(() -> {
            console.network.send(observer(0), keys(5_012, 5_013, 5_010, 4_711));
            return onFx(() -> console.window.keys().shown().size()) == 4;
        });
    }

    private static Signal keys(long... tokens) {
        long ends = System.nanoTime() + 25 * SECOND;
        List<String> names = List.of("order:2026-1042", "stock:A", "job:nightly", "payment:77");
        List<ReportedKey> keys = new ArrayList<>();
        for (int i = 0; i < tokens.length; i++) {
            keys.add(held(names.get(i), tokens[i], ends));
        }
        return new Signal.Snapshot(List.copyOf(keys), keys.size(), System.nanoTime());
    }

    private void compare() {
        robot.clickOn("10.0.3.2:5225");
        await().until(() -> console.network.asked(observer(1)).keys());
        console.network.send(observer(1), keys(5_012, 4_999, 5_010));
        await().until(() -> {
            send(0, leads(0, 13, 18_210).setConnections(13).setLeaderClaimMillis(612_000));
            send(1, follows(0, 13, 18_210).setConnections(2).setLeaderClaimMillis(611_000));
            return isShown(robot, "Other token");
        });
        console.network.send(
                observer(1), new Signal.Delta(List.of(), List.of(Key.of("job:nightly")), 2, 2, System.nanoTime()));
        send(0, leads(0, 13, 18_212).setConnections(13).setLeaderClaimMillis(613_000));
        await().until(() -> isShown(robot, "Missing (lag)"));
    }

    private void beLeaderless() {
        console.network.send(observer(0), lost(0, System.nanoTime() + 2 * SECOND));
        send(1, figures(Role.ROLE_CANDIDATE, -1, 14, 18_212));
        await().until(() -> isShown(robot, "Candidate"));
    }

    private void differ() {
        send(1, leads(1, 15, 18_230).setConnections(9).setLeaderClaimMillis(300));
        send(2, follows(1, 15, 18_230).setConnections(6).setStateChecksum(0x5eed_0000_1234L));
        await().until(() -> robot.isVisible("#divergence-banner"));
    }

    private void send(int slot, NodeFigures.Builder figures) {
        console.network.send(observer(slot), statisticsSignal(figures, System.nanoTime()));
    }
}
