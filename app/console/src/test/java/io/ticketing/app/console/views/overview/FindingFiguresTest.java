package io.ticketing.app.console.views.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.kit.Figure;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FindingFiguresTest {
    private static final Map<String, Number> HANG = Map.of(
            "heldSeconds", 40, "leaseLeftSeconds", 20, "waiting", 2, "latestFailures", 33, "latestRefusedTries", 0);

    private static List<Figure> figuresOf(Finding finding, long elapsedNanos) {
        return FindingFigures.of(Trouble.of(finding, List.of()), elapsedNanos, false, "");
    }

    private static List<String> labels(Severity severity, OptionalLong untilNanos) {
        return figuresOf(TestFindings.withEvidence(severity, untilNanos, HANG), 0).stream()
                .map(Figure::label)
                .toList();
    }

    @Test
    void aWarningShowsWhatIsWrongAndWhatItCosts() {
        assertThat(labels(Severity.WARNING, OptionalLong.empty()))
                .containsExactly("Held for", "Waiting", "Failed", "Lease left");
    }

    @Test
    void aNoticeKeepsItsFailuresForTheDetails() {
        assertThat(labels(Severity.NOTICE, OptionalLong.empty())).containsExactly("Held for", "Waiting", "Lease left");
    }

    @Test
    void theFiguresKeepTheirPlacesWhileTheQueueIsEmptyBetweenTwoAttempts() {
        Finding finding = TestFindings.withEvidence(
                Severity.WARNING, OptionalLong.empty(), Map.of("heldSeconds", 40, "waiting", 0, "latestFailures", 33));

        assertThat(figuresOf(finding, 0)).extracting(Figure::label).containsExactly("Held for", "Waiting", "Failed");
    }

    @Test
    void anEndedFindingShowsNothingAsPresent() {
        assertThat(labels(Severity.WARNING, OptionalLong.of(1))).containsExactly("Held for", "Failed");
    }

    @ParameterizedTest
    @CsvSource({"40, usual 10 s", "12, ''", "2, usual 10 s"})
    void theUsualValueAppearsOnlyWhereTheFigureDiffers(int seconds, String note) {
        Finding finding = TestFindings.withEvidence(
                Severity.WARNING, OptionalLong.empty(), Map.of("holdSeconds", seconds, "usualHoldSeconds", 10));

        assertThat(figuresOf(finding, 0).getFirst().note().replace('\u00a0', ' '))
                .isEqualTo(note);
    }

    @Test
    void theHoldAndItsLeaseGoOnBetweenTwoRunsOfTheChecks() {
        Finding finding = TestFindings.withEvidence(Severity.WARNING, OptionalLong.empty(), HANG);

        assertThat(figuresOf(finding, 11_300_000_000L))
                .extracting(figure -> figure.value().replace('\u00a0', ' '))
                .containsExactly("51 s", "2", "33", "8.7 s");
    }
}
