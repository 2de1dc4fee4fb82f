package io.ticketing.app.console.shell;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.drills.run.LabStatus;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.RequestEntry;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("window")
class LeaveConfirmationUiTest extends ConsoleTestBase {
    @Test
    void theLocalClusterStopsOnlyAfterTheOperatorHasGivenUpTheWait() {
        waitForAKeyOfTheLocalCluster();
        console.open("cluster");

        robot.clickOn("#lab-stop").clickOn("#leave-stay");
        assertThat(console.drills.lab.calls).isEmpty();
        assertThat(console.network.unanswered.getFirst()).isNotDone();

        robot.clickOn("#lab-stop").clickOn("#leave-confirm");
        await().until(() -> console.network.unanswered.getFirst().isDone());
        assertThat(console.drills.lab.calls).containsExactly("stop");
    }

    private void waitForAKeyOfTheLocalCluster() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        console.drills.lab.status = new LabStatus(
                ClusterObservations.cluster().observers(),
                List.of(),
                List.of(),
                Collections.nCopies(4, List.of()),
                List.of(),
                List.of(),
                false,
                Optional.empty());
        console.network.answersAcquires = false;
        console.connectCluster();
        await().until(() -> onFx(() -> console.window.keys().state().nodes().isCluster()
                && !console.window.lookup("#keys-acquire").isDisabled()));
        robot.push(KeyCode.CONTROL, KeyCode.N).write("report:daily").confirm();
        await().until(() ->
                onFx(() -> console.window.keys().state().requests()).stream().anyMatch(RequestEntry::isWaiting));
    }
}
