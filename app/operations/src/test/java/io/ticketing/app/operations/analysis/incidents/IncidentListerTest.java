package io.ticketing.app.operations.analysis.incidents;

import static io.ticketing.app.operations.analysis.findings.FindingKind.DEGRADED;
import static io.ticketing.app.operations.analysis.findings.FindingKind.HOT_KEY;
import static io.ticketing.app.operations.analysis.findings.FindingKind.LEAK;
import static io.ticketing.app.operations.analysis.incidents.IncidentRecord.State.ENDED;
import static io.ticketing.app.operations.analysis.incidents.IncidentRecord.State.OPEN;
import static io.ticketing.app.operations.analysis.incidents.IncidentRecord.State.QUIET;
import static io.ticketing.app.operations.analysis.incidents.IncidentRecord.State.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.stored.DiagnosisCodec;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.DiagnosisEntry;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncidentListerTest {
    private static final ClockMapping NOW = new ClockMapping(7_000_000_000L, 1_800_000_000_000L);
    private static final String KEY = "payment:settle";

    private final TestJournal journal = new TestJournal(NOW);
    private final IncidentRowFormatter words = new IncidentRowFormatter(NameTable.EMPTY, NOW);

    private IncidentList list(IncidentRecord... own) {
        return new IncidentLister()
                .list(journal.journal(), List.of(own), Diagnosis.NONE, DeclaredKeys.NONE, NOW.nowNanos());
    }

    private IncidentList listWithEnded(Finding own) {
        Diagnosis shown = new Diagnosis(List.of(), List.of(own), 0, DiagnosisScope.NONE);
        return new IncidentLister().list(journal.journal(), List.of(), shown, DeclaredKeys.NONE, NOW.nowNanos());
    }

    /** Returns the journal while a monitor without declarations judges. */
    private Journal judged() {
        JournalEntry diagnosis = JournalEntry.newBuilder()
                .setId(DiagnosisCodec.ID)
                .setDiagnosis(DiagnosisEntry.getDefaultInstance())
                .build();
        return journal.journal()
                .with(List.of(diagnosis))
                .withJudge(Optional.of(Judge.newBuilder().setDiagnosing(true).build()));
    }

    private List<IncidentRecord> incidents(IncidentRecord... own) {
        return list(own).incidents().stream().map(IncidentList.Row::incident).toList();
    }

    @Test
    void aRowSaysWhoSufferedWhoWasToBlameAndWhoReleasedWhy() {
        journal.watched(-600, 0).incident(KEY, ENDED, -315, -300).release(KEY, -300, "worker\nhung", true);

        IncidentList.Row row = list().incidents().getFirst();

        IncidentRecord incident = row.incident();
        assertThat(List.of(words.state(incident), words.duration(incident), words.team(incident)))
                .containsExactly("ended", "≈15 min", "Payments");
        assertThat(words.cause(incident)).isEqualTo("The culprit was billing (10.0.3.12).");
        assertThat(words.harm(incident)).isEqualTo("Requests for payment:settle kept failing.");
        assertThat(words.total(incident)).startsWith("415 requests failed. That counts from ≈");
        assertThat(words.outcome(row))
                .startsWith("released by user “ann”: “worker")
                .doesNotContain("\n");
        assertThat(list().releases()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ending.expired   | 10.0.0.5     | It ended when the lease ran out.
            ending.released  | 10.0.3.12    | It ended with a release by billing (10.0.3.12).
            ending.forced    | 10.0.0.6     | It ended with a force release by 10.0.0.6.
            ending.elsewhere | 10.0.0.6     | It ended with a release by 10.0.0.6, which was not the holder.
            ending.elsewhere | 10.0.0.5     | ''
            ending.elsewhere | ann@10.0.0.5 | ''
            """)
    void aReleaseDoesNotHideThatSomethingElseEndedTheIncident(String sentence, String host, String told) {
        journal.watched(-600, 0)
                .ending(sentence, new Subject.OfAddress(host))
                .incident(KEY, ENDED, -315, -300)
                .release(KEY, -310, "hung", true);

        IncidentList.Row row = list().incidents().getFirst();

        assertThat(row.releases()).extracting(ExplainedRelease::host).containsExactly("10.0.0.5");
        assertThat(words.outcome(row)).isEqualTo(told.isEmpty() ? words.released(row.releases()) : told);
    }

    @ParameterizedTest
    @CsvSource({"ann, false", "bob, true"})
    void anExplainedEndingIsToldUnlessItsOperatorsReleaseIsListed(String operator, boolean isTold) {
        ExplainedRelease listed = ExplainedRelease.allIn(
                        journal.release(KEY, -310, "hung", true).journal())
                .getFirst();
        ExplainedRelease last = new ExplainedRelease(
                listed.key(), 9, 0, operator, listed.tokenName(), listed.host(), "", "", "", false);
        journal.watched(-600, 0).ending("ending.forced", last.who()).incident(KEY, ENDED, -315, -300);

        IncidentList.Row row = list().incidents().getFirst();
        assertThat(words.outcome(row))
                .isEqualTo(
                        isTold
                                ? "It ended with a force release by " + last.who() + "."
                                : words.released(row.releases()));
    }

    @Test
    void theReadersNamesComeBeforeTheMonitors() {
        journal.incident(KEY, ENDED, -30, -20);
        NameTable table = new NameTable(List.of(new NameRow("", "10.0.3.12", new Service("ledger", "", "", ""))));

        assertThat(new IncidentRowFormatter(table, NOW).culprit(incidents().getFirst()))
                .isEqualTo("ledger (10.0.3.12)");
        assertThat(words.culprit(incidents().getFirst())).isEqualTo("billing (10.0.3.12)");
    }

    @ParameterizedTest
    @CsvSource({"-60", "60"})
    void anIncidentIsOpenWhileAMonitorJudgesWhateverItsClockSays(int minutes) {
        journal.watched(minutes - 30, minutes).incident(KEY, OPEN, minutes - 5, minutes);

        IncidentList list = IncidentLister.of(judged(), NOW.nowNanos()).since(journal.nanos(-10));

        assertThat(list.open()).hasSize(1);
        assertThat(list.watched().includes(NOW.nowNanos())).isTrue();
    }

    @Test
    void theReadersOwnDeclarationHidesAnOpenIncidentButNotThePast() {
        journal.watched(-60, 0).incident(KEY, ENDED, -50, -40).incident(KEY, OPEN, -5, 0);
        DeclaredKeys marker = new DeclaredKeys(List.of(), Map.of("payment", Expectation.of(KeyUse.MARKER)));

        assertThat(new IncidentLister()
                        .list(judged(), List.of(), Diagnosis.NONE, marker, NOW.nowNanos())
                        .incidents())
                .extracting(row -> row.incident().state())
                .containsExactly(ENDED);
    }

    @Test
    void theIncidentOfADeadMonitorIsUnknownUntilTheReaderKnowsBetter() {
        journal.watched(-60, -20).incident(KEY, OPEN, -30, -20);

        assertThat(incidents()).extracting(IncidentRecord::state).containsExactly(UNKNOWN);
        assertThat(words.duration(incidents().getFirst())).isEqualTo("≥ 10 min");
        assertThat(incidents(journal.own(KEY, ENDED, -30.1, -20.1)))
                .extracting(IncidentRecord::state)
                .containsExactly(ENDED);
        IncidentRecord own = journal.own(KEY, OPEN, -30.1, 0);
        assertThat(incidents(own)).containsExactly(own);
    }

    @Test
    void anIncidentThatWasMendedBeforeItsMonitorDiedHasEnded() {
        journal.watched(-60, -20).mended(KEY, -30, -22, -20);

        assertThat(incidents())
                .singleElement()
                .returns(ENDED, IncidentRecord::state)
                .returns(journal.nanos(-22), IncidentRecord::lastNanos);
    }

    @Test
    void warningsAreInTheOrderOfTheBeginningsThatTheirRowsShow() {
        journal.warning(FindingKind.HOT_KEY, "long", -30, -1).warning(FindingKind.HOT_KEY, "short", -10, -9);

        assertThat(list().warnings()).extracting(Finding::subject).containsExactly("short", "long");
    }

    @Test
    void aMonitorThatCouldNotResumeAnIncidentDoesNotHideItsBeginning() {
        journal.watched(-60, -10).watched(-8, 0).incident(KEY, OPEN, -30, -10).incident(KEY, OPEN, -13, 0);

        assertThat(incidents()).extracting(IncidentRecord::state).containsExactly(OPEN, UNKNOWN);
        assertThat(incidents())
                .extracting(IncidentRecord::sinceNanos)
                .containsExactly(journal.nanos(-13), journal.nanos(-30));
    }

    @Test
    void aLockByHandIsListedOnceAlthoughItsConsoleCallsItItsOwn() {
        Finding own = journal.ended(FindingKind.OWN_LOCK, KEY, -9, -8);
        journal.watched(-60, 0).ending("hand.all", 1).warning(FindingKind.HANGING_HOLDER, KEY, -9, -8);

        assertThat(listWithEnded(own).warnings()).singleElement().matches(Finding::isFromJournal);
    }

    @Test
    void theReadersOwnIncidentsCountOnlyWhereNobodyWatched() {
        journal.watched(-60, -50).watched(-20, 0);

        assertThat(incidents(
                        journal.own("open:1", OPEN, -5, 0),
                        journal.own("watched:1", ENDED, -15, -10),
                        journal.own("partly:1", ENDED, -30, -19.5),
                        journal.own("missed:1", ENDED, -45, -40)))
                .extracting(IncidentRecord::subject)
                .containsExactly("missed:*");
    }

    @Test
    void withoutAJournalTheListIsTheReadersOwn() {
        List<IncidentRecord> own = List.of(journal.own("a:1", QUIET, -5, -2), journal.own("a:1", ENDED, -40, -30));

        IncidentList list =
                new IncidentLister().list(Journal.NONE, own, Diagnosis.NONE, DeclaredKeys.NONE, NOW.nowNanos());

        assertThat(list.incidents()).extracting(IncidentList.Row::incident).isEqualTo(own);
        assertThat(list.open()).hasSize(1);
    }

    @Test
    void troubleThatComesBackAfterItsPageIsAnotherIncidentWithItsOwnLinkAndRelease() {
        journal.watched(-120, 0).incident(KEY, ENDED, -100, -90).incident(KEY, OPEN, -10, 0);
        journal.release(KEY, -90, "first", true).release(KEY, -50, "between", true);
        journal.release(KEY, -1, "never seen", false);

        IncidentList list = list(journal.own(KEY, OPEN, -100, 0));

        assertThat(list.incidents()).extracting(words::outcome).containsExactly("", "released by user “ann”: “first”");
        assertThat(list.releases()).extracting(ExplainedRelease::reason).containsExactly("between");
        Optional<Key> key = Optional.of(Key.of("payment:77"));
        assertThat(list.pagedAt(key, journal.nanos(-99)))
                .contains(list.incidents().getLast());
        assertThat(list.pagedAt(key, journal.nanos(-9)))
                .contains(list.incidents().getFirst());
        assertThat(list.pagedAt(key, journal.nanos(-50))).isEmpty();
        assertThat(list.pagedAt(Optional.empty(), journal.nanos(-9))).isEmpty();
        assertThat(list.since(journal.nanos(-60)).incidents()).hasSize(1);
    }

    @Test
    void aFindingIsListedOnceAndNeverAsOverWhileItsIncidentIsOpen() {
        journal.watched(-60, 0).incident(KEY, QUIET, -10, -2);
        journal.warning(HOT_KEY, "payment:7", -9, -2).warning(DEGRADED, KEY, -10, -9);
        journal.warning(LEAK, KEY, -8, -3).warning(LEAK, "cart:1", -50, -40);
        IncidentList list = listWithEnded(journal.ended(LEAK, KEY, -8.1, -3.1));

        assertThat(list.warnings())
                .map(finding -> new FindingFormatter(NameTable.EMPTY, NOW).advice(list.told(finding)))
                .satisfiesExactly(
                        open -> assertThat(open).contains("still open"),
                        over -> assertThat(over).contains("needs no action"));
    }

    @Test
    void theActiveFindingOfAnIncidentIsItsCauseOrElseOneAboutItsKeys() {
        IncidentRecord incident = journal.own(KEY, OPEN, -5, 0);
        Finding other = journal.finding(HOT_KEY, "cart:1", -5, OptionalLong.empty());
        Finding related = journal.finding(LEAK, "payment:7", -5, OptionalLong.empty());
        Finding cause = journal.finding(HOT_KEY, KEY, -5, OptionalLong.empty());

        assertThat(IncidentFindings.explaining(incident, List.of(other, related, cause)))
                .contains(cause);
        assertThat(IncidentFindings.explaining(incident, List.of(other, related)))
                .contains(related);
        assertThat(IncidentFindings.explaining(incident, List.of(other))).isEmpty();
    }

    @Test
    void aSlowDiskExplainsOnlyAnIncidentThatSlowDisksHaveCaused() {
        List<Finding> active = List.of(journal.ofNodes(FindingKind.SLOW_DISK, Severity.WARNING, "n0,n1"));
        IncidentRecord ofOutage = journal.ofService(journal.ofNodes(FindingKind.NO_LEADER, Severity.CRITICAL, "n0,n1"));
        IncidentRecord ofDisk = journal.ofService(journal.ofNodes(FindingKind.SLOW_DISK, Severity.WARNING, "n0"));

        assertThat(IncidentFindings.explaining(ofOutage, active)).isEmpty();
        assertThat(IncidentFindings.explaining(ofDisk, active)).contains(active.getFirst());
    }

    @Test
    void aShortBreakIsNoGapAndASilentMonitorIsOne() {
        journal.watched(-100, -80).watched(-79.8, -60).watched(-90, -70).watched(-40, -10);
        WatchedTime watched = list().watched();

        assertThat(watched.gaps(journal.nanos(-120), NOW.nowNanos()))
                .containsExactly(period(-120, -100), period(-60, -40), period(-10, 0));
        assertThat(watched.gaps(journal.nanos(-50), journal.nanos(-45))).containsExactly(period(-50, -45));
        assertThat(watched.gaps(journal.nanos(-30), journal.nanos(-9.8))).isEmpty();
    }

    private WatchedTime.Period period(double from, double to) {
        return new WatchedTime.Period(journal.nanos(from), journal.nanos(to));
    }

    @Test
    void aMonthIsListedOnceForManyQuestions() {
        for (int i = 1; i <= 1_000; i++) {
            String key = "p" + i % 7 + ":1";
            journal.incident(key, ENDED, -40.0 * i, -40.0 * i + 10).release(key, -40.0 * i + 10, "hung", true);
        }
        Journal month = journal.journal();
        IncidentLister lister = new IncidentLister();

        IncidentList list = lister.list(month, List.of(), Diagnosis.NONE, DeclaredKeys.NONE, NOW.nowNanos());

        assertThat(list.incidents())
                .hasSize(1_000)
                .allMatch(row -> row.releases().size() == 1);
        assertThat(lister.list(month, List.of(), Diagnosis.NONE, DeclaredKeys.NONE, NOW.nowNanos() + 1))
                .isSameAs(list);
    }

    @Test
    void anOlderMonitorsEntryForTheNextTeamStaysARowOfItsOwn() {
        List<JournalEntry> entries = new ArrayList<>(journal.watched(-120, -60)
                .incident(KEY, ENDED, -100, -80)
                .incident(KEY, IncidentRecord.State.OPEN, -80, -60)
                .entries());
        JournalEntry.Builder next = entries.removeLast().toBuilder();
        next.getIncidentBuilder().setTeam("Shop");
        entries.add(next.build());

        assertThat(IncidentLister.of(Journal.of(NOW, entries), NOW.nowNanos()).incidents())
                .extracting(row -> row.incident().team())
                .containsExactly("Shop", "Payments");
    }

    @Test
    void theReadersLongestHoldHidesAnOpenIncidentUnlessItsOwnAnalysisFindsTroubleToo() {
        journal.watched(-60, 0).incident(KEY, OPEN, -5, 0);
        DeclaredKeys hour = new DeclaredKeys(List.of(), Map.of("payment", Expectation.ofHold(Duration.ofHours(1))));
        DiagnosisScope none = DiagnosisScope.NONE;
        Diagnosis own = Diagnosis.NONE.withScope(new DiagnosisScope(
                DiagnosisScope.ObservationState.LIVE,
                0,
                0,
                0,
                0,
                none.loading(),
                none.startedNanos(),
                none.served(),
                none.blindSpots(),
                none.failures()));

        assertThat(new IncidentLister()
                        .list(judged(), List.of(), own, hour, NOW.nowNanos())
                        .open())
                .isEmpty();
        assertThat(new IncidentLister()
                        .list(judged(), List.of(journal.own(KEY, OPEN, -5, 0)), own, hour, NOW.nowNanos())
                        .open())
                .extracting(row -> row.incident().team())
                .containsExactly("Payments");
        Finding hang = journal.finding(FindingKind.HANGING_HOLDER, KEY, -5, OptionalLong.empty());
        Diagnosis warned = new Diagnosis(List.of(hang), List.of(), 0, own.scope());
        assertThat(new IncidentLister()
                        .list(judged(), List.of(), warned, hour, NOW.nowNanos())
                        .open())
                .hasSize(1);
    }
}
