package io.ticketing.app.console.views.overview.answers;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProposalTest {
    private static Finding finding(FindingKind kind, String subject, Map<String, Number> evidence) {
        return MeasuredFindings.of(1, kind, Severity.WARNING, subject, "order:7", 0, evidence);
    }

    @ParameterizedTest
    @CsvSource({
        "holdSeconds, 0.05, PT1S",
        "heldSeconds, 60, PT2M",
        "heldSeconds, 61, PT5M",
        "heldSeconds, 4000, PT3H",
        "keys, 1, PT1M"
    })
    void theHoldIsDoubledAndRoundedUp(String name, double seconds, Duration proposed) {
        assertThat(Proposal.of(
                        finding(FindingKind.HANGING_HOLDER, "order:*", Map.of(name, seconds, "usualHoldSeconds", 0.01)),
                        List.of()))
                .isEqualTo(new Proposal(new KeyPattern("order:*"), Optional.empty(), proposed));
    }

    @ParameterizedTest
    @CsvSource({"LEAK, 0, MARKER", "DEAD_HOLDER, 0, MARKER", "DEAD_HOLDER, 1,", "STARVATION, 0, JOB", "SLOWDOWN, 9,"})
    void aUseIsProposedOnlyIfItExplainsTheFinding(FindingKind kind, int waiting, KeyUse use) {
        assertThat(Proposal.of(finding(kind, "order:7", Map.of("waiting", waiting)), List.of())
                        .use())
                .isEqualTo(Optional.ofNullable(use));
    }

    @Test
    void aSubjectThatIsNoKeyIsNotProposed() {
        assertThat(Proposal.of(finding(FindingKind.SLOW_CLIENT, "10.0.3.13", Map.of()), List.of())
                        .pattern()
                        .text())
                .isEqualTo("order:7");
    }

    @Test
    void aDeadlockIsNeverExpected() {
        assertThat(Proposal.existsFor(finding(FindingKind.DEADLOCK, "order:7", Map.of())))
                .isFalse();
    }

    @Test
    void aLongHoldWithoutAUsualTimeIsProposedAsTheLeaderOfItsOneKey() {
        assertThat(Proposal.of(finding(FindingKind.HANGING_HOLDER, "order:*", Map.of("heldSeconds", 60)), List.of()))
                .isEqualTo(new Proposal(new KeyPattern("order:7"), Optional.of(KeyUse.LEADER), Duration.ofMinutes(2)));
    }

    @ParameterizedTest
    @CsvSource({"9.9, false", "10, true"})
    void aHotKeyCanBeExpectedOnlyIfItsHoldersMayBeLeaders(double seconds, boolean exists) {
        assertThat(Proposal.existsFor(finding(FindingKind.HOT_KEY, "order:7", Map.of("holdSeconds", seconds))))
                .isEqualTo(exists);
    }
}
