package io.ticketing.app.console.views.overview.answers;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MutesTest {
    private static final long MUTED_NANOS = 100;

    private static Finding hang(long number, String subject, String key) {
        return MeasuredFindings.of(number, FindingKind.HANGING_HOLDER, Severity.WARNING, subject, key, 0, Map.of());
    }

    private static Finding hang(long number, Severity severity, long sinceNanos, Map<String, Number> evidence) {
        return MeasuredFindings.of(number, FindingKind.HANGING_HOLDER, severity, "a", "a", sinceNanos, evidence);
    }

    private static Mutes firstOf(Finding... active) {
        return Mutes.NONE.follow(List.of(active)).with(active[0], MUTED_NANOS);
    }

    private static Stream<Boolean> quiet(Mutes before, Finding... active) {
        return Stream.of(active).map(before.follow(List.of(active))::isQuiet);
    }

    @ParameterizedTest
    @CsvSource({
        "waiting, 1, 3, true",
        "waiting, 1, 4, false",
        "blockedClients, 10, 19, true",
        "blockedClients, 10, 20, false",
        "holdSeconds, 4, 7, true",
        "holdSeconds, 4, 8, false",
        "waitSeconds, 1, 4, false",
        "failures, 0, 1, false",
        "failures, 1, 500, true",
        "lostSeconds, 1, 500, true"
    })
    void onlyClearlyMoreHarmEndsTheQuietAndItDoesNotComeBack(String name, int then, int now, boolean isQuiet) {
        Finding first = hang(1, Severity.WARNING, 0, Map.of(name, then));
        Finding later = hang(1, Severity.WARNING, 0, Map.of(name, now));
        assertThat(quiet(firstOf(first), later)).containsExactly(isQuiet);
        assertThat(quiet(firstOf(first).follow(List.of(later)), first)).containsExactly(isQuiet);
    }

    @ParameterizedTest
    @CsvSource({"1, CRITICAL, 0, false", "2, NOTICE, 200, true", "2, WARNING, 200, false", "7, WARNING, -50, true"})
    void aHigherSeverityOrARecurrenceIsNotQuiet(long number, Severity severity, long sinceNanos, boolean isQuiet) {
        assertThat(quiet(firstOf(hang(1, "a", "a")), hang(number, severity, sinceNanos, Map.of())))
                .containsExactly(isQuiet);
    }

    @Test
    void aMuteEndsWithItsFinding() {
        assertThat(quiet(firstOf(hang(1, "a", "a")).follow(List.of()), hang(1, "a", "a")))
                .containsExactly(false);
    }

    @Test
    void itFollowsItsFindingThroughANewNumberOrSubjectAndMovesToNoOther() {
        Mutes known = firstOf(hang(1, "a:*", "a:1"), hang(2, "a:*", "a:2"));
        assertThat(quiet(known, hang(1, "a:*", "a:2"), hang(2, "a:*", "a:1"))).containsExactly(false, true);
        assertThat(quiet(known, hang(1, "b", "b"), hang(2, "a:*", "a:2"))).containsExactly(true, false);
        assertThat(quiet(known, hang(2, "a:*", "a:2"))).containsExactly(false);
    }
}
