package io.ticketing.app.ui.overview;

import static io.ticketing.app.ui.overview.TestFindings.critical;
import static io.ticketing.app.ui.overview.TestFindings.warning;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.diagnosis.Finding;
import io.ticketing.app.diagnosis.Severity;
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

    private void stand(int seconds, Finding... findings) {
        for (int i = 0; i < seconds; i++) {
            List<Finding> due = announcer.due(List.of(findings), TimeUnit.SECONDS.toNanos(second++));
            if (!due.isEmpty()) {
                announced.add(due.stream().map(Finding::subject).toList());
            }
        }
    }

    @Test
    void findingsThatBeginTogetherAreAnnouncedTogetherAndOnceHoweverLongTheyStand() {
        stand(1, warning(1, "a"));
        stand(3_600, warning(1, "a"), warning(2, "b"));

        assertThat(announced).containsExactly(List.of("a", "b"));
    }

    @Test
    void aFindingIsNotNewBecauseItsNumberOrItsWorstKeyHasChanged() {
        stand(60, warning(1, "a"));
        stand(60, warning(7, "a"));
        stand(60, warning(7, "b"));

        assertThat(announced).containsExactly(List.of("a"));
    }

    @Test
    void aFindingThatBecomesCriticalIsAnnouncedAgainAndANoticeNever() {
        stand(60, TestFindings.of(1, "a", Severity.NOTICE, OptionalLong.empty(), Optional.empty()));
        assertThat(announced).isEmpty();

        stand(60, warning(1, "a"));
        stand(60, critical(1, "a"));
        stand(60, warning(2, "a"));

        assertThat(announced).hasSize(2);
    }

    @Test
    void aFindingThatComesBackIsAnnouncedOnlyAfterTenMinutesAway() {
        stand(10, warning(1, "a"));
        stand(300);
        stand(10, warning(2, "a"));
        assertThat(announced).hasSize(1);

        stand(600);
        stand(10, warning(3, "a"));

        assertThat(announced).hasSize(2);
    }

    @Test
    void noticesAreHalfAMinuteApartAndLeaveOutWhatEndedMeanwhile() {
        stand(5, warning(1, "a"));
        stand(10, warning(2, "b"), warning(3, "c"));
        assertThat(announced).hasSize(1);

        stand(30, warning(3, "c"));

        assertThat(announced).containsExactly(List.of("a"), List.of("c"));
    }
}
