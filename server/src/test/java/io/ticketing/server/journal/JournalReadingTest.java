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

import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalPart;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests what the journal keeps, and how readers get it. */
class JournalReadingTest {
    private static final long NOW = JournalFixture.START_MILLIS;
    private static final long YESTERDAY = NOW - Duration.ofDays(1).toMillis();

    private final JournalFixture journal = new JournalFixture(JournalFixture.OPEN);

    @Test
    void theDepthsComeInTheirOrder() {
        journal.write(
                minute("old minute", YESTERDAY),
                incident("old", YESTERDAY),
                openIncident("open", YESTERDAY),
                watch("watch", YESTERDAY),
                usual("usual", YESTERDAY),
                minute("new minute", NOW));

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
        journal.write(incident("old", YESTERDAY), incident("new", NOW));

        journal.pass(Duration.ofDays(29).plusMinutes(1));

        assertThat(ids(journal.readAll())).containsExactly("new");
    }

    @Test
    void aVersionFromAClockThatWasAheadDoesNotBlockTheNextOne() {
        journal.write(usual("a", NOW));
        journal.millis = YESTERDAY;
        assertThat(journal.readAll()).isEmpty();

        journal.write(usual("a", YESTERDAY));

        assertThat(journal.readAll()).extracting(JournalEntry::getWrittenMillis).containsExactly(YESTERDAY);
    }

    @Test
    void aMonthOfMinutesAndThousandsOfIncidentsFit() {
        int minutes = 31 * 24 * 60;
        journal.add(many(minutes, each -> minute("3w5e11264sgsf-" + each, NOW - each)));
        journal.add(many(2_000, each -> incident("i" + each, NOW - each, 4_000)));

        assertThat(journal.readAll()).hasSize(minutes + 2_000);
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
