package io.ticketing.app.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.ConsoleApp;
import io.ticketing.app.drawing.Mark;
import io.ticketing.app.export.Exportable;
import io.ticketing.app.export.Instants;
import io.ticketing.app.ui.kit.View;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.application.Application;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

/** The real console on real nodes, from the Cluster room. */
@Tag("clusters")
final class LabUiTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    private Stage stage;
    private Application console;

    @BeforeEach
    void startThreeNodes() throws Exception {
        stage = FxToolkit.registerPrimaryStage();
        console = FxToolkit.setupApplication(ConsoleApp.class, "--settings=" + folder.resolve("settings.json"));
        press("#rail-cluster");
        press("#lab-start-3");
        awaitText("#cluster-headline", "3 of 3");
    }

    @AfterEach
    void noNodeOutlivesTheConsole() throws Exception {
        FxToolkit.cleanupStages();
        FxToolkit.cleanupApplication(console);
        assertThat(ProcessHandle.current().children())
                .noneMatch(child -> child.info().commandLine().orElse("").contains("agent.jar"));
    }

    @Test
    void aKilledLeadersOutageIsTheSameInThePictureAndInTheList() throws InterruptedException {
        int killed = leader();
        press("#fault-sigkill-" + killed);
        awaitLane(killed, "away");
        DrillResult result = awaitResult(1);

        assertThat(result.soundness()).isEqualTo(Soundness.SOUND);
        assertThat(result.newLeaderMillis()).isPresent();
        String outage = ReportText.SPOKEN.millis(result.outageMillis());
        awaitText("#drill-list .table-cell", outage);
        assertThat(drawn()).contains(outage);
        // Exports run on virtual threads, which the readers of the nodes' output must leave a carrier.
        assertThat(Thread.startVirtualThread(() -> {}).join(PATIENCE)).isTrue();
        press("#fault-sigterm-" + killed);
        awaitLane(killed, "follows");
    }

    @Test
    @Tag("failures")
    void aLeaderHandsOverWhenItsDiskIsSlowAndEndsWhenItIsFull() {
        int slow = leader();
        press("#fault-slow-disk-" + slow);
        awaitLane(slow, "follows");
        press("#fault-slow-disk-" + slow);
        assertThat(awaitResult(1).soundness()).isEqualTo(Soundness.SOUND);

        int full = leader();
        press("#fault-full-disk-" + full);
        awaitLane(full, "away");
        press("#fault-sigterm-" + full);
        awaitLane(full, "follows");
        assertThat(awaitResult(2).soundness()).isEqualTo(Soundness.SOUND);
    }

    @Test
    @Tag("failures")
    void aPlanByHandSeesEachStepDone() {
        int leader = leader();
        onFx(() -> {
            ((ComboBox<?>) stage.getScene().lookup("#drill-fault"))
                    .getSelectionModel()
                    .selectLast();
            return null;
        });
        press("#drill-start");
        awaitText("#drill-course", "stop n" + leader);
        press("#fault-pause-" + leader);
        awaitText("#drill-course", "start n" + leader);
        press("#fault-pause-" + leader);

        awaitText("#drill-list .table-cell", "By hand");
        assertThat(awaitResult(2).newLeaderMillis()).isPresent();
    }

    @Test
    @Tag("failures")
    void aLeaderThatIsCutOffIsReplacedAndADrillHandsOverAfterwards() {
        int cut = leader();
        press("#fault-cut-peers-" + cut);
        assertThat(awaitResult(1).newLeaderMillis()).isPresent();
        press("#fault-cut-peers-" + cut);

        onFx(() -> {
            ((ComboBox<?>) stage.getScene().lookup("#drill-fault"))
                    .getSelectionModel()
                    .select(1);
            ((TextField) stage.getScene().lookup("#drill-seconds")).setText("2");
            return null;
        });
        press("#drill-start");
        DrillResult result = awaitResult(2);
        assertThat(result.injection().fault()).isEqualTo(Fault.TRANSFER);
        assertThat(result.newLeaderMillis()).isPresent();
    }

    private int leader() {
        return Character.digit(awaitText("#cluster-headline", " leads;").charAt(1), 10);
    }

    /** The newest, as the next console would read it, once there are so many. */
    private DrillResult awaitResult(int count) {
        DrillResults kept = new DrillResults();
        await().atMost(PATIENCE).until(() -> {
            kept.keepIn(folder.resolve("drills"));
            return kept.all().size() == count;
        });
        return kept.all().getFirst().result();
    }

    private List<String> drawn() {
        return onFx(() -> {
            View room = (View) stage.getScene().lookup(".cluster-view");
            Exportable.Chart lanes =
                    (Exportable.Chart) room.exports(() -> new Instants(0, 0)).getFirst();
            return lanes.drawing().get().marks().stream()
                    .filter(Mark.Text.class::isInstance)
                    .map(mark -> ((Mark.Text) mark).whole())
                    .toList();
        });
    }

    private void press(String id) {
        Node button = awaitNode(id, node -> !node.isDisabled());
        onFx(() -> {
            ((ButtonBase) button).fire();
            return null;
        });
    }

    private void awaitLane(int slot, String standing) {
        awaitNode("#cluster-lanes", lanes -> lanes.getAccessibleText().contains("n" + slot + " " + standing));
    }

    private String awaitText(String selector, String part) {
        return awaitFound(selector + " says " + part, () -> nodes(selector)
                .map(node -> String.valueOf(((Labeled) node).getText()))
                .filter(text -> text.contains(part))
                .findFirst());
    }

    private Node awaitNode(String selector, Predicate<Node> wanted) {
        return awaitFound(selector, () -> nodes(selector).filter(wanted).findFirst());
    }

    private Stream<Node> nodes(String selector) {
        return stage.getScene().getRoot().lookupAll(selector).stream();
    }

    private static <T> T awaitFound(String what, Callable<Optional<T>> search) {
        return await(what)
                .atMost(PATIENCE)
                .until(() -> onFx(search), Optional::isPresent)
                .orElseThrow();
    }

    private static <T> T onFx(Callable<T> task) {
        return WaitForAsyncUtils.waitForAsyncFx(PATIENCE.toMillis(), task);
    }
}
