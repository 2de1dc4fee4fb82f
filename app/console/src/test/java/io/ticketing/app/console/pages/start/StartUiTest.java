package io.ticketing.app.console.pages.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.analysis.serverstatus.ServerStatus;
import io.ticketing.app.operations.analysis.serverstatus.ServerStatus.Obstacle;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("window")
class StartUiTest extends ConsoleTestBase {
    private static final List<ServerStatus> STATUSES = List.of(
            answered(3, 3),
            answered(1, 1),
            answered(3, 2),
            new ServerStatus.Unreachable(Problem.of("nobody.listens", "db3.eu-west-1.internal.example:5325")),
            new ServerStatus.NotChecked(Obstacle.PASSPHRASE),
            new ServerStatus.NotChecked(Obstacle.UNCONFIRMED_TUNNEL));

    private static ServerStatus answered(int nodes, int answering) {
        return new ServerStatus.Answered(
                nodes > 1,
                nodes,
                answering,
                Optional.of("n1"),
                OptionalInt.of(answering * 412),
                List.of(),
                new ClockMapping(0, 0));
    }

    private static Profile server(int number) {
        Target target = Target.at(new HostPort("db" + number + ".eu-west-1.internal.example", 5225))
                .named("orders-%03d".formatted(number));
        ProfileMarks marks = number == 0 ? new ProfileMarks(ProfileMarks.Colour.ORANGE, true, true) : ProfileMarks.NONE;
        return Profile.of(target, number < 100 ? "" : "test", marks, TokenStorage.NONE);
    }

    private void show(int servers, Settings.Theme theme, double width, double height) {
        openConsole(theme, width, height);
        robot.interact(() -> {
            console.statuses = server -> STATUSES.get(Integer.parseInt(server.name(), 7, 10, 10) % STATUSES.size());
            IntStream.range(0, servers).forEach(number -> console.servers.save(server(number), Tokens.NONE));
        });
        await().until(() -> UiRobot.isShown(robot, "3 nodes, leader n1"));
    }

    private void assertThatItFits(String picture) throws IOException {
        Screenshots.save(picture, console.window);
        assertThat(LayoutFaults.in(console.window)).isEmpty();
    }

    @Test
    void theButtonAndShiftEnterOpenANewWindowAndLeaveThisOneAlone() throws IOException {
        show(1, Settings.Theme.LIGHT, 1_280, 800);
        assertThatItFits("start-1");

        robot.clickOn("#start-new-window");
        robot.interact(() -> console.window.lookup("#start-servers").requestFocus());
        robot.push(KeyCode.SHIFT, KeyCode.ENTER);

        assertThat(console.newWindows).extracting(Profile::name).containsExactly("orders-000", "orders-000");
        assertThat(console.network.targets).isEmpty();
    }

    @Test
    void theOpenServerGetsNoAllClearFromTheQuickCheck() {
        show(1, Settings.Theme.LIGHT, 1_280, 800);
        assertThat(UiRobot.isShown(robot, "Quick check found nothing")).isTrue();

        console.connectAtKeys(server(0).target().orElseThrow());
        console.open("start");

        await().until(() -> UiRobot.isShown(robot, "Open here: see the Overview"));
    }

    @Test
    void everyKindOfStatusFitsIntoASmallGermanWindow() throws IOException {
        show(6, Settings.Theme.LIGHT, 1_024, 640);
        switchLanguage(Language.GERMAN);

        await().until(() -> UiRobot.isShown(robot, "4 von 6 geprüft, 2 sind auffällig"));
        assertThat(UiRobot.isShown(robot, "Passphrase nötig")).isTrue();
        assertThatItFits("start-6");
    }

    @Test
    void twoHundredServersAreAllCheckedAndAreInThePalette() throws IOException {
        show(200, Settings.Theme.DARK, 1_280, 800);
        await().until(() -> UiRobot.isShown(robot, "134 of 200 checked, 66 need attention"));
        assertThatItFits("start-200");

        robot.push(KeyCode.CONTROL, KeyCode.K);
        robot.write("orders-150\n");
        await().untilAsserted(() ->
                assertThat(console.network.targets).extracting(Target::name).containsExactly("orders-150"));
    }
}
