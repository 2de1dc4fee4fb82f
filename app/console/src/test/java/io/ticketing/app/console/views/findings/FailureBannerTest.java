package io.ticketing.app.console.views.findings;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.Statistic;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("window")
@ExtendWith(UiRobot.class)
class FailureBannerTest {
    @Test
    void aStoppedDiagnosisIsOneMessageAndNoListOfAllStatistics() {
        assertThat(messageAfter(InsightSnapshot.STOPPED).orElseThrow())
                .startsWith("The diagnosis has stopped")
                .doesNotContain("Missing");
    }

    @Test
    void failedChecksAndStatisticsAreNamed() {
        assertThat(messageAfter(lacking(Set.of(FindingKind.DEADLOCK), Set.of(Statistic.HEAT_MAP, Statistic.BLOCKERS))))
                .contains("Because of an internal error, these problems are not checked: Deadlock."
                        + " Missing because of an internal error: blockers, waiters per key.");
    }

    @Test
    void statisticsThatAreOnlyAwaitedAreNoFailure() {
        assertThat(messageAfter(lacking(Set.of(), Set.of(Statistic.values())))).isEmpty();
    }

    @Test
    void theBannerGivesUpItsRoomWhenTheResultsAreBack() {
        assertThat(messageAfter(InsightSnapshot.STOPPED, InsightSnapshot.NONE)).isEmpty();
    }

    /** The message is empty if the banner takes no room. */
    private static Optional<String> messageAfter(InsightSnapshot... snapshots) {
        return onFx(() -> {
            FailureBanner banner = new FailureBanner();
            for (InsightSnapshot snapshot : snapshots) {
                banner.show(snapshot, new FindingFormatter(NameTable.EMPTY, new ClockMapping(0, 0)));
            }
            return Optional.of(((Label) banner.getChildren().getLast()).getText())
                    .filter(_ -> banner.isManaged());
        });
    }

    private static InsightSnapshot lacking(Set<FindingKind> checks, Set<Statistic> statistics) {
        InsightSnapshot none = InsightSnapshot.NONE;
        DiagnosisScope empty = Diagnosis.NONE.scope();
        DiagnosisScope scope = new DiagnosisScope(
                DiagnosisScope.ObservationState.LIVE,
                0,
                0,
                0,
                0,
                Optional.empty(),
                OptionalLong.empty(),
                empty.served(),
                empty.blindSpots(),
                new DiagnosisScope.Failures(checks, OptionalLong.empty()));
        return new InsightSnapshot(
                0,
                0,
                0,
                OptionalLong.empty(),
                OptionalLong.empty(),
                none.query(),
                none.rows(),
                0,
                0,
                none.leftOut(),
                none.graph(),
                none.fairness(),
                none.timeline(),
                none.blockers(),
                none.activity(),
                none.heatMap(),
                none.queue(),
                none.patterns(),
                none.clients(),
                none.selected(),
                none.clientFacts(),
                none.holds(),
                Diagnosis.NONE.withScope(scope),
                none.list(),
                statistics);
    }
}
