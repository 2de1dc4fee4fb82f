package io.ticketing.app.operations.analysis.periods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.columns.Deviation;
import io.ticketing.app.operations.columns.Figure;
import io.ticketing.app.operations.columns.PeriodColumns;
import io.ticketing.app.operations.columns.PeriodFormatter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.app.operations.testing.TestSums;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.SumsRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeriodReportTest {
    private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);
    private static final ClockMapping CLOCK =
            new ClockMapping(0, Instant.parse("2026-03-02T00:00:00Z").toEpochMilli());
    private static final long END_OF_DAY = CLOCK.wallMillisAt(24 * 60 * MINUTE) - 1;

    private final Coverage coverage = new Coverage();
    private final Minutes minutes = new Minutes();
    private final SumsWriter writer = new SumsWriter(minutes);
    private Journal journal = Journal.of(CLOCK, List.of());
    private long nowNanos;

    PeriodReportTest() {
        coverage.include(0);
        minutes.follow(CLOCK);
    }

    private void book(Item item, int amount, String pattern, String host) {
        minutes.add(item, amount, List.of(new KeyPattern(pattern)), host, nowNanos);
    }

    private void pass(int count) {
        nowNanos += count * MINUTE;
        minutes.observe(coverage, nowNanos + MINUTE / 10);
        journal = journal.with(writer.due(journal, 0).stream()
                .map(entry -> entry.toBuilder()
                        .setWrittenMillis(CLOCK.wallMillisAt(nowNanos))
                        .build())
                .toList());
    }

    private PeriodReport day() {
        return PeriodReport.of(journal, Period.DAY, CLOCK.wallMillisAt(nowNanos));
    }

    private static PeriodRow named(String name, List<PeriodRow> rows) {
        return rows.stream().filter(row -> row.name().equals(name)).findFirst().orElseThrow();
    }

    private static PeriodReport dayOf(List<JournalEntry> entries) {
        return PeriodReport.of(Journal.of(CLOCK, entries), Period.DAY, END_OF_DAY);
    }

    @Test
    void aStepKeepsFiveHundredPatternsWhole() {
        for (int number = 0; number < 500; number++) {
            book(Item.GRANTS, 1_000_000, "warehouse:shelf-" + number + ":*:reservation", "10.0.3." + number % 200);
        }
        pass(1);

        assertThat(day().patterns()).hasSize(500).noneMatch(PeriodRow::isPartial);
        assertThat(day().clients()).hasSize(200).noneMatch(PeriodRow::isPartial);
    }

    @Test
    void rowsWithoutRoomAreSummedUpAndThoseWithHarmAreKept() {
        for (int number = 0; number < 5_000; number++) {
            book(Item.GRANTS, 10, "p".repeat(100) + number, "worker@10.0." + number);
        }
        pass(60);
        IntStream.range(0, 3_000).forEach(number -> book(Item.GRANTS, 10, "q".repeat(100) + number, "10.1." + number));
        book(Item.TIMEOUTS, 1, "rare:*", "10.9.9.9");
        pass(1);

        assertThat(journal.all()).allMatch(entry -> entry.getSerializedSize() <= 60 * 1024);
        for (List<PeriodRow> rows : List.of(day().patterns(), day().clients())) {
            assertThat(rows.stream().mapToLong(row -> row.recent().requests()).sum())
                    .isEqualTo(80_001);
            assertThat(named(PeriodRow.OTHERS, rows).recent().failures()).isZero();
            assertThat(new PeriodFormatter().sentences(day(), rows)).anyMatch(text -> text.contains("all others"));
        }
        PeriodRow rare = named("rare:*", day().patterns());
        assertThat(PeriodColumns.BY_PATTERN.recentText(Figure.FAILURES, rare)).isEqualTo("≥1");
    }

    @Test
    void aPatternThatWasInTheOverflowForAWhileSaysThatItMayLackAPart() {
        book(Item.GRANTS, 5, "steady:*", "");
        book(Item.GRANTS, 7, PeriodRow.OTHERS, "");
        pass(1);
        book(Item.GRANTS, 5, "steady:*", "");
        book(Item.GRANTS, 7, "late:*", "");
        pass(1);

        assertThat(PeriodColumns.BY_PATTERN.worstFirst(day()))
                .map(row -> PeriodColumns.BY_PATTERN.recentText(Figure.REQUESTS, row))
                .containsExactly("10", "≥7", "7");
    }

    @Test
    void sumsThatAWrongClockHasDatedInTheFutureDoNotKeepTheNextMonitorFromAdding() {
        JournalEntry.Builder ahead =
                TestSums.steps(Period.MONTH, END_OF_DAY, 1, _ -> List.of(), _ -> List.of()).getFirst().toBuilder()
                        .setWrittenMillis(CLOCK.nowWallMillis());
        ahead.getSumsBuilder().setObservedNanos(MINUTE);
        journal = journal.with(List.of(ahead.build()));
        pass(1);
        pass(1);
        book(Item.GRANTS, 5, "a:*", "");
        pass(1);

        assertThat(PeriodReport.of(journal, Period.MONTH, END_OF_DAY).patterns())
                .map(row -> row.recent().requests())
                .containsExactly(5L);
    }

    @Test
    void neitherTheWaitingOfANewRowNorTheRequestsOfAPartialOneStandOut() {
        SumsRow pod = TestSums.row("pod", 100, 0, 1).toBuilder()
                .setWaitedMicros(1_000_000)
                .build();
        SumsRow cut =
                TestSums.row("cut", 100, 0, 1).toBuilder().setPartial(true).build();
        PeriodReport report = dayOf(
                TestSums.steps(Period.DAY, END_OF_DAY, 48, _ -> List.of(), back -> List.of(back < 24 ? pod : cut)));

        assertThat(PeriodColumns.BY_CLIENT.change(Figure.WAITED, named("pod", report.clients())))
                .isEqualTo(Deviation.NONE);
        assertThat(PeriodColumns.BY_CLIENT.change(Figure.REQUESTS, named("cut", report.clients())))
                .isEqualTo(Deviation.NONE);
    }

    @Test
    void aWiderPatternGetsTheEarlierSumsOfItsParts() {
        book(Item.GRANTS, 1, "user:ann", "");
        book(Item.GRANTS, 10, "user:nightly", "");
        pass(60);
        book(Item.GRANTS, 2, "user:ann", "");
        pass(1);
        minutes.merge(new KeyPattern("user:ann"), new KeyPattern("user:*"), nowNanos);
        book(Item.GRANTS, 4, "user:*", "");
        pass(1);

        assertThat(day().patterns())
                .extracting(PeriodRow::name, row -> row.recent().requests())
                .containsExactlyInAnyOrder(tuple("user:*", 7L), tuple("user:nightly", 10L));
    }

    @Test
    void whatHasDoubledComesFirstBesideThePeriodBefore() {
        PeriodReport report = dayOf(TestSums.steps(
                Period.DAY,
                END_OF_DAY,
                50,
                back -> List.of(
                        TestSums.row("busy:*", 9_000, 50, 10), TestSums.row("slow:*", 100, 0, back < 24 ? 400 : 150)),
                _ -> List.of()));

        PeriodRow first = PeriodColumns.BY_PATTERN.worstFirst(report).getFirst();
        assertThat(PeriodColumns.BY_PATTERN.inTerminal())
                .map(column -> column.text(first, 0))
                .startsWith("slow:*", "2,400 (2,400)", "0 (0)", "! 400 ms (150 ms)");
    }

    @ParameterizedTest
    @CsvSource({"24, ?, The period before was not observed.", "26, 20 in 2 h, Only 2 h of", "42, 180 in 18 h, 6 h of"})
    void timeThatWasNotObservedNeverLooksLikeABetterPast(int hours, String before, String sentence) {
        PeriodReport report = dayOf(TestSums.steps(
                Period.DAY, END_OF_DAY, hours, _ -> List.of(TestSums.row("a:*", 0, 10, 0)), _ -> List.of()));

        assertThat(PeriodColumns.BY_PATTERN
                        .get("FAILURES")
                        .text(report.patterns().getFirst(), 0))
                .isEqualTo("240 (" + before + ")");
        assertThat(new PeriodFormatter().sentences(report, report.patterns()).getLast())
                .startsWith(sentence);
    }

    @Test
    void aStepThatCannotBeReadCountsAsUnobserved() {
        List<JournalEntry> entries = new ArrayList<>(
                TestSums.steps(Period.DAY, END_OF_DAY, 2, _ -> List.of(TestSums.row("a:*", 5, 0, 1)), _ -> List.of()));
        JournalEntry.Builder damaged = entries.removeFirst().toBuilder();
        damaged.getSumsBuilder().setPatterns(ByteString.copyFromUtf8("no table"));
        entries.add(damaged.build());

        assertThat(dayOf(entries).observedRecentNanos()).isEqualTo(60 * MINUTE);
        assertThat(dayOf(entries).patterns().getFirst().recent().requests()).isEqualTo(5);
    }

    @Test
    void aLeaderThatCannotReadTheOthersJournalsReplacesNoneOfTheirSums() {
        book(Item.GRANTS, 5, "a:*", "");
        pass(1);
        book(Item.GRANTS, 2, "a:*", "");
        minutes.observe(coverage, nowNanos + 2 * MINUTE);

        journal = journal.with(new SumsWriter(minutes).due(Journal.of(CLOCK, List.of()), 1));

        assertThat(named("a:*", day().patterns()).recent().requests()).isEqualTo(7);
        assertThat(day().observedRecentNanos()).isEqualTo(2 * MINUTE);
    }

    @Test
    void theSecondsThatDiedWithALeaderAreNamed() {
        List<JournalEntry> entries =
                new ArrayList<>(TestSums.steps(Period.DAY, END_OF_DAY + 1, 49, _ -> List.of(), _ -> List.of()));
        JournalEntry.Builder failover = entries.remove(3).toBuilder();
        failover.getSumsBuilder().setObservedNanos(60 * MINUTE - TimeUnit.SECONDS.toNanos(26));
        entries.add(failover.build());

        assertThat(new PeriodFormatter().sentences(dayOf(entries), List.of()))
                .endsWith("26 s of this period was not observed.");
    }
}
