package io.ticketing.app.operations.analysis.incidents;

import static io.ticketing.app.operations.analysis.incidents.IncidentRecord.State.ENDED;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.incidents.Trend.Count;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PastGroupTest {
    private static final double DAY = 24 * 60;
    private static final ClockMapping NOW = new ClockMapping(0, 1_800_000_000_000L);

    private final TestJournal journal = new TestJournal(NOW);

    private void incidents(String key, int count, double newest) {
        for (int i = 0; i < count; i++) {
            journal.incident(key + ":" + i, ENDED, newest - 60.0 * i - 10, newest - 60.0 * i);
        }
    }

    private IncidentList list() {
        return IncidentLister.of(journal.journal(), 0);
    }

    private List<PastGroup> week(List<Past> rows, double known, WatchedTime.Period... gaps) {
        return PastGroup.since(
                journal.nanos(-7 * DAY),
                rows,
                Trend.Periods.of(Duration.ofDays(7), 0, journal.nanos(known), List.of(gaps)));
    }

    private Trend trend(double known, WatchedTime.Period... gaps) {
        return week(Past.incidents(list()), known, gaps).getFirst().trend().orElseThrow();
    }

    private WatchedTime.Period gap(double from, double minutes) {
        return new WatchedTime.Period(journal.nanos(from), journal.nanos(from + minutes));
    }

    @Test
    void incidentsOfOneCauseAndSubjectAreSummedAndComparedWithThePeriodBefore() {
        incidents("manifest", 15, -100);
        incidents("manifest", 2, -8 * DAY);
        incidents("manifest", 9, -15 * DAY);
        incidents("aisle", 1, -200);
        incidents("gone", 3, -9 * DAY);
        journal.mended("manifest:1", -3 * DAY, -3 * DAY + 5, -3 * DAY + 6);

        List<PastGroup> groups = week(Past.incidents(list()), -30 * DAY);

        assertThat(groups).map(PastGroup::size).containsExactly(15, 1, 1);
        PastGroup hangs = groups.getFirst();
        assertThat(hangs.failed()).isEqualTo(15 * 415);
        assertThat(hangs.lastedNanos()).isEqualTo(journal.nanos(150));
        assertThat(hangs.culprits()).containsExactly("10.0.3.12");
        assertThat(hangs.trend()).contains(new Trend(new Count(2, true), new Count(15, true)));
        assertThat(groups).map(group -> group.trend().orElseThrow().hasRisen()).containsExactly(true, false, false);
    }

    @Test
    void timeInWhichNobodyWatchedIsNotCalm() {
        incidents("manifest", 15, -100);

        assertThat(trend(-10 * DAY)).matches(trend -> trend.before().isUnknown() && !trend.hasRisen());
        assertThat(trend(-30 * DAY, gap(-9 * DAY, 600)).before().isUnknown()).isTrue();
        assertThat(trend(-30 * DAY, gap(-9 * DAY, 120)).before()).isEqualTo(new Count(0, true));
        incidents("manifest", 40, -8 * DAY);
        assertThat(trend(-30 * DAY).hasFallen()).isTrue();
        assertThat(trend(-30 * DAY, gap(-2 * DAY, DAY)).hasFallen()).isFalse();
    }

    @Test
    void warningsAndForceReleasesAreGroupedAlike() {
        for (int night = 1; night <= 3; night++) {
            journal.warning(FindingKind.LEAK, "session:1", -night * DAY, -night * DAY + 5);
            journal.release("report:daily", -night * DAY - 100, "night " + night, true);
        }
        journal.warning(FindingKind.HOT_KEY, "session:1", -50, -40);

        assertThat(week(Past.others(list()), -30 * DAY)).map(PastGroup::size).containsExactly(1, 3, 3);
    }

    @ParameterizedTest
    @CsvSource({
        "'', true",
        "HOT key, true",
        "manifest:*, true",
        "manifest:99, true",
        "payments, true",
        "billing inc-44, true",
        "checkout, true",
        "Carrier bob, true",
        "10.0.3.12, true",
        "10.0.3.1, false",
        "billing aisle, false",
        "leak, false"
    })
    void aFilterNeedsEachWordInTheCauseSubjectTeamHostsReasonOrNote(String typed, boolean matches) {
        incidents("manifest", 1, -100);
        journal.release("manifest:0", -100, "stuck, INC-4412", true).note(-90, "The carrier was down.");

        assertThat(new PastFilter(typed, NameTable.EMPTY, NOW)
                        .matches(Past.incidents(list()).getFirst()))
                .isEqualTo(matches);
    }
}
