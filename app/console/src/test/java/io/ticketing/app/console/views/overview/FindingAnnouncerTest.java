package io.ticketing.app.console.views.overview;

import static io.ticketing.app.console.views.overview.TestFindings.critical;
import static io.ticketing.app.console.views.overview.TestFindings.warning;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FindingAnnouncerTest {
    private final FindingAnnouncer announcer = new FindingAnnouncer();
    private final List<List<String>> announced = new ArrayList<>();
    private long second;
    private boolean isUnconfirmed;

    private void keepActive(int seconds, Finding... findings) {
        for (int i = 0; i < seconds; i++) {
            List<Finding> due =
                    announcer.due(List.of(findings), _ -> isUnconfirmed, TimeUnit.SECONDS.toNanos(second++));
            if (!due.isEmpty()) {
                announced.add(due.stream().map(Finding::subject).toList());
            }
        }
    }

    @Test
    void aFindingThatBeginsWithoutCurrentDataIsAnnouncedOnceItIsConfirmed() {
        isUnconfirmed = true;
        keepActive(5, warning(1, "a"));
        assertThat(announced).isEmpty();

        isUnconfirmed = false;
        keepActive(5, warning(1, "a"));

        assertThat(announced).containsExactly(List.of("a"));
    }

    @Test
    void findingsThatBeginTogetherAreAnnouncedTogetherAndOnceHoweverLongTheyLast() {
        keepActive(1, warning(1, "a"));
        keepActive(3_600, warning(1, "a"), warning(2, "b"));

        assertThat(announced).containsExactly(List.of("a", "b"));
    }

    @Test
    void aFindingIsNotNewBecauseItsNumberOrItsWorstKeyHasChanged() {
        keepActive(60, warning(1, "a"));
        keepActive(60, warning(7, "a"));
        keepActive(60, warning(7, "b"));

        assertThat(announced).containsExactly(List.of("a"));
    }

    @Test
    void aFindingThatBecomesCriticalIsAnnouncedAgainAndANoticeIsNeverAnnounced() {
        keepActive(60, TestFindings.of(1, "a", Severity.NOTICE, OptionalLong.empty(), Optional.empty()));
        assertThat(announced).isEmpty();

        keepActive(60, warning(1, "a"));
        keepActive(60, critical(1, "a"));
        keepActive(60, warning(2, "a"));

        assertThat(announced).hasSize(2);
    }

    @Test
    void aFindingThatComesBackIsAnnouncedOnlyAfterTenMinutesAway() {
        keepActive(10, warning(1, "a"));
        keepActive(300);
        keepActive(10, warning(2, "a"));
        assertThat(announced).hasSize(1);

        keepActive(600);
        keepActive(10, warning(3, "a"));

        assertThat(announced).hasSize(2);
    }

    @Test
    void noticesAreHalfAMinuteApartAndLeaveOutWhatEndedMeanwhile() {
        keepActive(5, warning(1, "a"));
        keepActive(10, warning(2, "b"), warning(3, "c"));
        assertThat(announced).hasSize(1);

        keepActive(30, warning(3, "c"));

        assertThat(announced).containsExactly(List.of("a"), List.of("c"));
    }

    @Test
    void aForgottenFindingIsAnnouncedAgain() {
        FindingAnnouncer fresh = new FindingAnnouncer();
        List<Finding> one = List.of(TestFindings.warning(1, "a"));
        assertThat(fresh.due(one, _ -> false, 0)).isEmpty();
        assertThat(fresh.due(one, _ -> false, TimeUnit.MINUTES.toNanos(1))).isEqualTo(one);
        fresh.forget(one.getFirst());
        assertThat(fresh.due(one, _ -> false, TimeUnit.MINUTES.toNanos(2))).isEmpty();
        assertThat(fresh.due(one, _ -> false, TimeUnit.MINUTES.toNanos(3))).isEqualTo(one);
    }
}
