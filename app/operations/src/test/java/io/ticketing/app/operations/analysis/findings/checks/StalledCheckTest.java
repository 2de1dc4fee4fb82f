package io.ticketing.app.operations.analysis.findings.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.incidents.Incident;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.FollowerLag;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StalledCheckTest {
    private ReportingNodes nodes;

    private void start(int count) {
        nodes = new ReportingNodes(count, false);
        for (int slot = 1; slot < count; slot++) {
            nodes.figures.getFirst().addFollowers(FollowerLag.newBuilder().setSlot(slot));
        }
        nodes.run(10);
    }

    /** Lets the nodes report once a second, after the action has been told for how many milliseconds the trouble has lasted. */
    private void last(int seconds, LongConsumer trouble) {
        for (int second = 1; second <= seconds; second++) {
            trouble.accept(1_000L * second);
            nodes.run(1);
        }
    }

    private void hang(int slot, long millis) {
        nodes.figures.get(slot).getDiskBuilder().setFlushMillis(millis).setSlow(true);
    }

    private void owe(long millis) {
        nodes.figures.getFirst().setUncommittedMillis(millis);
    }

    private String finding() {
        assertThat(nodes.findings()).hasSize(1);
        return nodes.findings().getFirst();
    }

    @Test
    void aHungDiskIsAnIncidentOfTheServiceThatEndsAfterTheNextCommit() {
        start(1);
        last(35, millis -> {
            owe(millis);
            hang(0, millis);
        });

        assertThat(finding()).startsWith("critical stalled").contains("because the disk of", "Repair the storage");
        assertThat(nodes.incidents())
                .singleElement()
                .matches(Incident::isCritical)
                .matches(open -> open.subject().isEmpty());

        nodes.figures.getFirst().clearDisk().clearUncommittedMillis();
        nodes.run(2);
        assertThat(nodes.findings()).isEmpty();
        nodes.run(330);
        assertThat(nodes.incidents()).isEmpty();
    }

    @Test
    void aFollowerThatIsSilentBecauseItsDiskHangsIsNotBlamedOnTheNetwork() {
        start(3);
        last(35, millis -> {
            nodes.figures.getFirst().getFollowersBuilder(0).setSinceContactMillis(millis);
            hang(1, millis);
        });

        assertThat(nodes.findings())
                .filteredOn(text -> text.startsWith("warning node-down"))
                .singleElement()
                .asString()
                .contains("for a flush", "Repair the storage")
                .doesNotContain("network");
    }

    @ParameterizedTest
    @CsvSource({"8, 0", "25, 1"})
    void aShortStallWakesNobody(int seconds, int findings) {
        start(1);
        last(seconds, this::owe);

        assertThat(nodes.findings()).hasSize(findings).allMatch(text -> text.startsWith("warning stalled"));
        assertThat(nodes.incidents()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0, critical stalled, has waited 35 s for a flush",
        "3, 0, critical stalled, disk of n0 hangs",
        "3, 12, critical stalled, disks of n1 and n2 hang",
        "3, 1, notice slow-disk, grants are not delayed"
    })
    void anIdleServiceStallsIfItNeedsADiskThatHangs(int count, String slots, String start, String words) {
        start(count);
        last(35, millis -> slots.chars().forEach(digit -> hang(digit - '0', millis)));

        assertThat(finding()).startsWith(start).contains(words);
    }

    @Test
    void aStallBeginsWithTheDiskThatCostsTheMajority() {
        start(3);
        last(15, millis -> {
            hang(1, 3_600_000 + millis);
            hang(2, millis);
        });

        assertThat(finding()).startsWith("warning stalled").contains("for 15 s");
    }

    @Test
    void writesThatFailAreNamedWithTheirError() {
        start(1);
        nodes.figures.getFirst().getDiskBuilder().setFailure("No space left on device");
        last(35, this::owe);

        assertThat(finding()).contains("cannot write to its disk", "No space left on device", "Delete nothing");
    }

    @ParameterizedTest
    @CsvSource({"0, do not show why", "20000, does not hear from n1 and n2"})
    void aLeaderWithQuickDisksIsNotSaidToHaveABadOne(long silenceMillis, String words) {
        start(3);
        nodes.figures.getFirst().getFollowersBuilderList().forEach(each -> each.setSinceContactMillis(silenceMillis));
        last(35, this::owe);

        assertThat(nodes.findings().getFirst()).startsWith("critical stalled").contains(words);
    }

    @Test
    void aServerThatWakesFromAPauseHasNoStall() {
        start(1);
        nodes.send(0, new Signal.Silent(nodes.script.now));
        nodes.script.after(40 * Check.SECOND);
        nodes.send(0, new Signal.Silent(nodes.script.now));
        nodes.send(0, new Signal.Heard());
        owe(40_000);
        nodes.run(1);

        assertThat(nodes.findings()).isEmpty();
    }

    /** An observer connects again every 10 s, and gets nothing but the welcome and the journal. */
    private void hangLoop(int count, boolean keepsLocks) {
        start(count);
        nodes.frozen.add(0);
        for (int seconds = 10; seconds <= 40; seconds += 10) {
            nodes.send(0, new Signal.Silent(nodes.script.now));
            nodes.run(10);
            Welcome.Builder welcome = ClusterObservations.welcome(0).toBuilder()
                    .setKeepsLocks(keepsLocks)
                    .setLoopSilenceMillis(1_000L * seconds);
            if (count == 1) {
                welcome.setMode(Mode.MODE_SINGLE).clearNodes();
            }
            welcome.getClockBuilder()
                    .setWallMillis(ClusterObservations.NOON_MILLIS + TimeUnit.NANOSECONDS.toMillis(nodes.script.now));
            nodes.send(0, new Signal.Connecting(ClusterObservations.observer(0), 2));
            nodes.send(0, new Signal.Connected(ClusterObservations.observer(0), welcome.build()));
        }
        nodes.send(0, new Signal.Silent(nodes.script.now));
        nodes.send(0, new Signal.Heard());
    }

    @ParameterizedTest
    @CsvSource({"1, true, same data directory", "1, false, let the longest lease", "3, true, same data directory"})
    void aHungLoopIsNoUnreachableServer(int count, boolean keepsLocks, String advice) {
        hangLoop(count, keepsLocks);

        assertThat(finding()).startsWith("critical stalled").contains("its thread for the locks hangs", advice);
    }

    @Test
    void aHungServerThatWasKilledIsUnreachable() {
        hangLoop(1, true);
        nodes.send(0, new Signal.Lost(ClusterObservations.observer(0), Problem.of("nobody.listens", "a:1"), 0));

        assertThat(finding()).startsWith("warning unreachable");
    }

    @Test
    void aServerThatHasStoppedWithAHungDiskNeedsItsStorageFirst() {
        start(1);
        last(8, millis -> hang(0, millis));
        nodes.frozen.add(0);
        nodes.send(0, new Signal.Lost(ClusterObservations.observer(0), Problem.of("nobody.listens", "a:1"), 0));
        nodes.run(10);

        assertThat(nodes.findings().getFirst())
                .startsWith("warning unreachable")
                .contains("Repair the storage");
    }

    @Test
    void theClientsAreNotBlamedForTheirSilenceAndNoAllClearIsGiven() {
        Scene scene = new Scene();
        Actor client = scene.client();
        scene.times(300, 0.2, _ -> client.hold("order", 0.05));
        scene.times(45, 1, second -> scene.reportFigures(figures -> figures.setUncommittedMillis(1_000L * second)));

        Diagnosis diagnosis = scene.assess().diagnosis();
        assertThat(diagnosis.activeAndEnded()).extracting(Finding::kind).containsExactly(FindingKind.STALLED);
        assertThat(diagnosis.scope().blindSpots().downtimeNanos()).isBetween(40 * Check.SECOND, 47 * Check.SECOND);
    }
}
