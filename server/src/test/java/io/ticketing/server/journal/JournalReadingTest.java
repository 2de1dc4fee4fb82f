package io.ticketing.server.journal;

import static io.ticketing.observer.proto.JournalDepth.JOURNAL_DEPTH_CONCLUSIONS;
import static io.ticketing.observer.proto.JournalDepth.JOURNAL_DEPTH_EVERYTHING;
import static io.ticketing.observer.proto.JournalDepth.JOURNAL_DEPTH_RECENT;
import static io.ticketing.server.journal.Entries.diagnosis;
import static io.ticketing.server.journal.Entries.ids;
import static io.ticketing.server.journal.Entries.incident;
import static io.ticketing.server.journal.Entries.minute;
import static io.ticketing.server.journal.Entries.openIncident;
import static io.ticketing.server.journal.Entries.release;
import static io.ticketing.server.journal.Entries.usual;
import static io.ticketing.server.journal.Entries.watch;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.SumsEntry;
import io.ticketing.observer.proto.SumsPeriod;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the journal keeps, and how readers get it. */
class JournalReadingTest {
    private static final long NOW = JournalFixture.START_MILLIS;
    private static final long YESTERDAY = NOW - Duration.ofDays(1).toMillis();

    private final JournalFixture journal = new JournalFixture(JournalFixture.OPEN);

    @Test
    void theDepthsComeInTheirOrder() {
        journal.add(List.of(
                minute("old minute", YESTERDAY),
                incident("old", YESTERDAY),
                openIncident("open", YESTERDAY),
                watch("watch", YESTERDAY),
                usual("usual", YESTERDAY),
                minute("new minute", NOW)));

        List<JournalPart> parts = journal.reader(JOURNAL_DEPTH_EVERYTHING).parts();

        assertThat(parts)
                .extracting(part -> ids(part.getEntriesList()))
                .containsExactly(
                        List.of("open", "watch", "usual", "new minute"), List.of("old"), List.of("old minute"));
        assertThat(ids(journal.reader(JOURNAL_DEPTH_CONCLUSIONS).entries())).doesNotContain("old minute");
    }

    @Test
    void anEmptyJournalCompletesEachDepth() {
        assertThat(journal.reader(JOURNAL_DEPTH_EVERYTHING).parts())
                .allMatch(JournalPart::hasCompletes)
                .extracting(JournalPart::getCompletes)
                .containsExactly(JOURNAL_DEPTH_RECENT, JOURNAL_DEPTH_CONCLUSIONS, JOURNAL_DEPTH_EVERYTHING);
    }

    @Test
    void aReaderFollowsNewVersionsAndNoOlderOnes() {
        journal.write(incident("a", NOW));
        JournalFixture.Reader reader = journal.reader(JOURNAL_DEPTH_RECENT);
        reader.parts();

        assertThat(journal.write(incident("a", NOW - 1), incident("a", NOW))).isEmpty();
        assertThat(reader.parts()).isEmpty();

        journal.write(incident("a", NOW + 1), watch("a", NOW));
        assertThat(reader.entries()).extracting(JournalEntry::getWrittenMillis).containsExactly(NOW + 1, NOW);
    }

    @Test
    void aReaderThatDoesNotReadHoldsOnePartAndThenGetsOnlyTheLatestVersions() {
        JournalFixture.Reader reader = journal.reader(JOURNAL_DEPTH_RECENT);
        IntStream.range(0, 100).forEach(version -> journal.write(diagnosis(NOW + version)));

        assertThat(reader.unread).hasSize(1);
        assertThat(reader.entries()).extracting(JournalEntry::getWrittenMillis).containsExactly(NOW + 99);
    }

    @Test
    void anEntryThatIsReplacedWhileItsDepthIsSentIsStillPartOfThatDepth() {
        journal.add(many(10, each -> incident("large" + each, NOW, 100_000)));
        journal.write(diagnosis(NOW));
        JournalFixture.Reader reader = journal.reader(JOURNAL_DEPTH_RECENT);

        journal.write(diagnosis(NOW + 1));

        assertThat(reader.parts())
                .filteredOn(JournalPart::hasCompletes)
                .singleElement()
                .satisfies(part -> assertThat(ids(part.getEntriesList())).contains("diagnosis"));
    }

    @Test
    void anEntryIsGoneThirtyDaysAfterItsLastVersion() {
        journal.write(incident("old", Long.MAX_VALUE), incident("new", 1));
        journal.pass(Duration.ofDays(1));
        journal.write(incident("new", 2));

        journal.pass(Duration.ofDays(29).plusMinutes(1));

        assertThat(ids(journal.readAll())).containsExactly("new");
    }

    @ParameterizedTest
    @CsvSource({"SUMS_PERIOD_DAY, 48, 1", "SUMS_PERIOD_WEEK, 56, 6", "SUMS_PERIOD_MONTH, 60, 24"})
    void theLargestSumsAreKeptForTwoPeriods(SumsPeriod period, int steps, int stepHours) {
        SumsEntry sums = SumsEntry.newBuilder()
                .setPeriod(period)
                .setPatterns(ByteString.copyFrom(new byte[60 * 1024]))
                .build();
        for (int step = 0; step <= steps; step++) {
            journal.pass(Duration.ofHours(stepHours));
            journal.write(JournalEntry.newBuilder()
                    .setId("step " + step)
                    .setSums(sums)
                    .build());
        }

        assertThat(ids(journal.readAll())).hasSize(steps).doesNotContain("step 0");
    }

    @ParameterizedTest
    @ValueSource(longs = {-90_000, -2, 2, 90_000})
    void aNewEntryIsRecentWhateverItsDateOrTheNodesClockSays(long hours) {
        long wrongMillis = NOW + Duration.ofHours(hours).toMillis();
        journal.write(incident("right", NOW));
        assertThat(journal.write(incident("misdated", wrongMillis))).isEmpty();

        for (long millis : List.of(wrongMillis, NOW)) {
            journal.millis = millis;
            journal.pass(Duration.ofMinutes(10));
            assertThat(ids(journal.reader(JOURNAL_DEPTH_RECENT).entries())).containsExactly("right", "misdated");
        }
    }

    @Test
    void aReaderLearnsThatTheClockHasBeenSet() {
        JournalFixture.Reader reader = journal.reader(JOURNAL_DEPTH_RECENT);
        reader.parts();
        journal.pass(Duration.ofMinutes(1));
        assertThat(reader.parts()).isEmpty();

        journal.millis = YESTERDAY;
        journal.pass(Duration.ZERO);

        assertThat(reader.parts())
                .extracting(part -> part.getClock().getWallMillis())
                .containsExactly(YESTERDAY);
    }

    @Test
    void aFullShelfLosesWhatCameFirstAndNotWhatIsDatedFirst() {
        journal.add(many(500, each -> release("ahead", each, Long.MAX_VALUE, "x".repeat(8_000))));
        journal.pass(Duration.ofSeconds(1));

        journal.write(release("behind", 1, 1, "x".repeat(8_000)));

        assertThat(ids(journal.readAll())).contains("behind#1");
    }

    @Test
    void aMonthOfMinutesAndThousandsOfIncidentsFit() {
        int minutes = 31 * 24 * 60;
        journal.add(many(minutes, each -> minute("3w5e11264sgsf-" + each, NOW - each)));
        journal.add(many(2_000, each -> incident("i" + each, NOW - each, 4_000)));

        assertThat(journal.readAll()).hasSize(minutes + 2_000);
    }

    @Test
    void aReaderCanTellFromTheAnnouncedRoomThatAShelfIsFull() {
        journal.add(many(3_000, each -> incident("i" + each, NOW - each, 4_000)));

        long room = journal.service.info().getIncidentBytes();
        assertThat(journal.readAll().stream()
                        .mapToLong(entry -> entry.getSerializedSize() + JournalRules.ENTRY_OVERHEAD_BYTES)
                        .sum())
                .isBetween(room - 5_000, room);
    }

    @Test
    void aFloodPushesOutOnlyTheOldestOfItsOwnSort() {
        JournalEntry.Builder confirmed = release("real", 1, YESTERDAY, "").toBuilder();
        confirmed.getReleaseBuilder().setConfirmed(true);
        journal.add(List.of(confirmed.build(), incident("incident", YESTERDAY)));

        journal.add(many(500, each -> release("flood", each, NOW + each, "x".repeat(8_000))));

        assertThat(ids(journal.readAll()))
                .contains("real#1", "incident", "flood#499")
                .doesNotContain("flood#0");
    }

    private static List<JournalEntry> many(int count, IntFunction<JournalEntry> entry) {
        return IntStream.range(0, count).mapToObj(entry).toList();
    }
}
