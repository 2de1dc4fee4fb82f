package io.ticketing.app.ui.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drill.DrillEnd;
import io.ticketing.app.drill.DrillMoment;
import io.ticketing.app.drill.DrillOrder;
import io.ticketing.app.drill.DrillStories;
import io.ticketing.app.drill.FakeDrills;
import io.ticketing.app.drill.Fault;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.state.Action;
import io.ticketing.app.state.ClusterObservations;
import io.ticketing.app.state.Safeguards;
import io.ticketing.app.state.Steps;
import io.ticketing.app.state.Target;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrillViewModelTest {
    private final Steps steps = new Steps(() -> 0);
    private final FakeDrills drills = new FakeDrills();
    private final DrillViewModel model = new DrillViewModel(drills, Optional.empty(), Runnable::run, Runnable::run);

    @TempDir
    private Path folder;

    @Test
    void aDrillStartsOnNodesOfItsOwnWithoutAnyConnection() {
        model.start();

        assertThat(drills.orders).containsExactly(new DrillOrder(new DrillOrder.Own(3), Fault.SIGKILL, 16, 8, 8));
        assertThat(model.shown().isRunning()).isTrue();
    }

    @Test
    void asLongAsOneRunsNoOtherStarts() {
        model.start();
        model.start();

        assertThat(drills.orders).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 8, 8, problem.workers",
        "many, 8, 8, problem.workers",
        "513, 8, 8, problem.workers",
        "16, 0, 8, problem.keys",
        "16, 8, 301, problem.seconds",
        "16, 8, '', problem.seconds"
    })
    void whatCannotBeIsSaidAndDoesNotStart(String workers, String keys, String seconds, String problem) {
        model.type(new DrillForm(DrillForm.Place.OWN5, Fault.CUT, workers, keys, seconds));
        model.start();

        assertThat(model.problem()).contains(problem);
        assertThat(drills.orders).isEmpty();
    }

    @Test
    void onTheConnectedClusterOnlyAHandOverOrAHandIsPossible() {
        model.type(running(Fault.TRANSFER));
        assertThat(model.problem()).contains("problem.unconnected");
        steps.reduce(new Action.TargetChosen(Target.at(new HostPort("10.0.0.1", 5225)), false));
        show();
        assertThat(model.problem()).contains("problem.single");
        steps.reduce(new Action.TargetChosen(ClusterObservations.cluster(), false));

        steps.reduce(new Action.Observed(
                ClusterObservations.cluster(), ClusterObservations.observer(0), ClusterObservations.connected(0)));
        show();
        model.type(running(Fault.SIGKILL));
        assertThat(model.problem()).contains("problem.theirs");
        model.type(running(Fault.TRANSFER));
        assertThat(model.problem()).isEmpty();
        model.start();

        DrillOrder.Running place = (DrillOrder.Running) drills.orders.getFirst().place();
        assertThat(place.clients().addresses()).containsExactlyElementsOf(addresses(0));
        assertThat(place.observers()).containsExactlyElementsOf(addresses(HostPort.OBSERVER_PORT_OFFSET));
    }

    @ParameterizedTest
    @CsvSource({"false, true, problem.readonly", "true, false, problem.production"})
    void aClusterToBeCarefulWithGetsNoLoad(boolean production, boolean readOnly, String problem) {
        Target careful = ClusterObservations.cluster().with(new Safeguards(production, readOnly));
        steps.reduce(new Action.TargetChosen(careful, false));
        steps.reduce(new Action.Observed(careful, ClusterObservations.observer(0), ClusterObservations.connected(0)));
        show();
        model.type(running(Fault.TRANSFER));
        model.start();

        assertThat(model.problem()).contains(problem);
        assertThat(drills.orders).isEmpty();
    }

    private static List<HostPort> addresses(int offset) {
        return List.of(0, 1, 2).stream()
                .map(slot -> ClusterObservations.client(slot))
                .map(client -> client.withPort(client.port() + offset))
                .toList();
    }

    private static DrillForm running(Fault fault) {
        return new DrillForm(DrillForm.Place.RUNNING, fault, "16", "8", "8");
    }

    @Test
    void theStripGrowsWithTheDrillAndTellsWhatHappenedWhen() {
        model.start();
        tell(60);

        GrantStrip strip = model.shown().strip();
        assertThat(strip.grants()).hasSize(60);
        assertThat(strip.fault()).hasValue(30);
        assertThat(strip.leader()).hasValue(39);
        assertThat(strip.grant()).hasValue(40);
        assertThat(strip.undone()).isEmpty();
        assertThat(strip.grants().stream().mapToInt(each -> each).sum())
                .isEqualTo((int) model.shown().moment().orElseThrow().grants());
    }

    @Test
    void aDrillThatWaitsAsksAndGoesOnWithTheSign() {
        model.start();
        drills.listener().asks(1);
        assertThat(model.shown().asked()).hasValue(1);

        model.sign();
        assertThat(drills.signs()).isEqualTo(1);
        assertThat(model.shown().asked()).isEmpty();
    }

    @Test
    void aStopIsAskedForOnceAndWhatComesTooLateChangesNothing() {
        model.start();
        tell(5);
        model.stop();
        model.stop();
        assertThat(drills.stops()).isEqualTo(1);
        assertThat(model.shown().stage()).isEqualTo(DrillShown.Stage.STOPPING);

        drills.listener().ended(new DrillEnd.Stopped());
        DrillShown after = model.shown();
        tell(6);
        assertThat(model.shown()).isEqualTo(after);
        assertThat(after.stage()).isEqualTo(DrillShown.Stage.STOPPED);
    }

    @Test
    void whyItCouldNotRunIsShownAndAnotherMayStart() {
        model.start();
        drills.listener().ended(new DrillEnd.Failed(Problem.verbatim("There are no free ports.")));

        assertThat(model.shown().problem()).get().hasToString("There are no free ports.");
        model.start();
        assertThat(model.shown().problem()).isEmpty();
        assertThat(drills.orders).hasSize(2);
    }

    @Test
    void theResultIsSavedAsAPageOrAsJsonByItsName() throws Exception {
        model.start();
        drills.listener().ended(new DrillEnd.Done(DrillStories.sound()));
        Path page = folder.resolve("drill.html");
        Path json = folder.resolve("drill.json");
        model.save(page, Instant.EPOCH);
        model.save(json, Instant.EPOCH);

        assertThat(Files.readString(page)).startsWith("<!doctype html>").contains("1,012 ms");
        assertThat(Files.readString(json)).startsWith("{").contains("\"undoneTenth\" : 110");
        assertThat(model.shown().note()).contains(json.toString());
    }

    @Test
    void aFileThatCannotBeWrittenIsSaid() {
        model.start();
        drills.listener().ended(new DrillEnd.Done(DrillStories.sound()));
        model.save(folder.resolve("missing").resolve("drill.html"), Instant.EPOCH);

        assertThat(model.shown().note()).startsWith("Could not save to").contains("missing");
    }

    private void tell(int tenths) {
        List<DrillMoment> moments = DrillStories.moments(tenths);
        moments.forEach(drills.listener()::at);
    }

    private void show() {
        model.accept(new Frame(steps.state(), false, false, Map.of(), List.of(), 0));
    }
}
