package io.ticketing.app.console.shell;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.Observations;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.RelayInfo;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Objects;
import javafx.scene.control.Labeled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the console says about a cluster that it sees through a relay. */
@Tag("window")
class RelayUiTest extends ConsoleTestBase {
    private static final Key KEY = Key.of("order:42");

    @ParameterizedTest
    @CsvSource({"1280, 800, ENGLISH, DARK, Term", "1024, 700, GERMAN, LIGHT, Amtszeit"})
    void theConsoleNamesTheRelayMarksEstimatesAndShowsNoTerm(
            int width, int height, Language language, Theme theme, String term) throws Exception {
        openConsole(theme, width, height);
        switchLanguage(language);
        connect();
        robot.interact(() -> console.select(KEY));

        await().untilAsserted(() -> assertThat(textsOf("#relay-banner .label"))
                .singleElement()
                .asString()
                .contains("db1:5225, db2:5225, db3:5225", "2025"));
        await().untilAsserted(() -> assertThat(textsOf(".lease-left")).anyMatch(text -> text.startsWith("≈")));
        await().untilAsserted(() -> assertThat(textsOf(".link-words"))
                .singleElement()
                .asString()
                .contains("n0")
                .doesNotContain(term));
        assertThat(onFx(() -> LayoutFaults.in(console.window.lookup("#relay-banner"))))
                .isEmpty();
        Screenshots.save("relay-keys-" + width, console.window);

        console.open("nodes");
        Screenshots.save("relay-nodes-" + width, console.window);
    }

    private void connect() {
        console.network.welcomes = address ->
                ClusterObservations.welcome(ClusterObservations.slotOf(address)).toBuilder()
                        .setClock(Clock.newBuilder().setWallMillis(ClusterObservations.NOON_MILLIS))
                        .setRelay(RelayInfo.newBuilder()
                                .addAllServers(List.of("db1:5225", "db2:5225", "db3:5225"))
                                .setUptimeMillis(60_000))
                        .build();
        console.connectAtKeys(ClusterObservations.cluster());
        long now = System.nanoTime();
        ObservedHolder holder =
                new ObservedHolder(7, 1, 1, "10.0.0.9:40000", 600_000, now + 600_000_000_000L, now, WireVersion.V0_3);
        List<Role> roles = List.of(Role.ROLE_LEADER, Role.ROLE_FOLLOWER, Role.ROLE_STOPPED);
        for (int slot = 0; slot < roles.size(); slot++) {
            console.network.send(
                    observer(slot),
                    ClusterObservations.statisticsSignal(
                            ClusterObservations.figures(roles.get(slot), 0, 0, 0), System.nanoTime()));
        }
        await().until(() -> {
            console.network.send(
                    observer(0),
                    new Signal.Snapshot(List.of(Observations.state(KEY, holder, List.of())), 1, System.nanoTime()));
            return onFx(() -> console.window.keys().shown().size()) == 1;
        });
    }

    private List<String> textsOf(String selector) {
        return onFx(() -> console.window.lookupAll(selector).stream()
                .map(node -> Objects.requireNonNullElse(((Labeled) node).getText(), ""))
                .toList());
    }
}
