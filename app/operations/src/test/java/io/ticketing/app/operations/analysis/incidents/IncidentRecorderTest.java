package io.ticketing.app.operations.analysis.incidents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.offset;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.findings.stored.SentenceCodec;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.observer.proto.Evidence;
import io.ticketing.observer.proto.FindingEntry;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the record of an incident with what its clients have experienced. */
class IncidentRecorderTest extends IncidentScene {
    private static final long SECOND = 1_000_000_000L;
    private static final ClockMapping CLOCK = new ClockMapping(0, 1_800_000_000_000L);

    private final List<Actor> clients = new ArrayList<>();

    private void work(String... keys) {
        for (String key : keys) {
            for (Actor client : scene.clients(3)) {
                clients.add(client);
                client.waiting(2).repeatCounting(key, 0.05, 0.3);
                scene.run(0.13);
            }
        }
    }

    private long failures() {
        return clients.stream().mapToLong(Actor::failures).sum();
    }

    private long failuresOf(String key) {
        return clients.stream()
                .flatMap(client -> client.log().stream())
                .filter(failure -> failure.key().equals(key))
                .count();
    }

    private IncidentRecord only() {
        List<IncidentList.Row> rows = scene.insight().list().incidents();
        assertThat(rows).hasSize(1);
        return rows.getFirst().incident();
    }

    private void hangCrashAndRelease() {
        Actor holder = hangForTwoMinutes(0);
        holder.crash();
        scene.run(30);
        scene.client().releaseFor(holder);
        scene.run(8);
    }

    private Actor hangForTwoMinutes(double extraSeconds) {
        work("aisle:1", "aisle:3");
        scene.run(60);
        Actor holder = hang(scene.client(), "aisle:1", 900);
        scene.run(120 + extraSeconds);
        return holder;
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.4, 1.1, 1.7, 2.3, 3.9, 4.6, 7.2})
    void aHangHasOneCountAndOneLengthWheneverItIsReleased(double extraSeconds) {
        Actor holder = hangForTwoMinutes(extraSeconds);
        assertThat(only().cost().failed())
                .isEqualTo(only().cause().orElseThrow().cost().failed());

        scene.client().releaseFor(holder);
        scene.run(8);

        IncidentRecord mended = only();
        Finding hang = mended.cause().orElseThrow();
        assertThat(mended.isMended()).isTrue();
        assertThat(List.of(mended.cost().failed(), hang.cost().failed())).containsOnly(failures());
        assertThat(List.of(mended.sinceNanos(), mended.lastNanos()))
                .containsExactly(hang.sinceNanos(), hang.untilNanos().orElseThrow());
        assertThat(hang.evidence().get("heldSeconds").doubleValue()).isCloseTo(120 + extraSeconds, offset(0.2));
        assertThat((mended.lastNanos() - mended.sinceNanos()) / (double) SECOND)
                .isCloseTo(hang.evidence().get("heldSeconds").doubleValue(), offset(0.06));
        assertThat(scene.insight().list().warnings()).isEmpty();
    }

    @Test
    void oneHangWithSeveralKeysIsNoHabitOfLeavingLocks() {
        work("aisle:1", "aisle:2", "aisle:3");
        Actor holder = scene.client().leasing(195);
        holder.repeat("aisle:1", 0.05, 3);
        scene.run(60);
        holder.stop();
        scene.run(4);
        holder.stayConnected();
        List.of("aisle:1", "aisle:2").forEach(holder::take);
        scene.run(215);
        Actor crashing = hang(scene.client(), "aisle:3", 60);
        scene.run(3);
        crashing.crash();

        scene.run(80);

        assertThat(only().isMended()).isTrue();
        assertThat(only().causes())
                .extracting(Finding::kind)
                .containsExactly(FindingKind.HANGING_HOLDER, FindingKind.DEAD_HOLDER);
    }

    @Test
    void twoHangsAtOnceAreTwoCausesAndTheIncidentIsMendedWithTheLast() {
        work("aisle:1", "aisle:2");
        scene.run(60);
        Actor first = hang(scene.client(), "aisle:1", 3_000);
        scene.run(4);
        Actor second = hang(scene.client(), "aisle:2", 3_000);
        scene.run(182);

        scene.client().releaseFor(first);
        scene.times(30, 1, _ -> assertThat(only().goesOn()).isTrue());
        scene.client().releaseFor(second);
        scene.run(8);

        assertThat(only().isMended()).isTrue();
        assertThat(new IncidentRowFormatter(NameTable.EMPTY, CLOCK).culprit(only()))
                .isEqualTo(second.host() + " and 1 more");
        assertThat(only().causes())
                .extracting(Finding::culprits, cause -> cause.cost().failed())
                .containsExactly(
                        tuple(List.of(first.host()), failuresOf("aisle:1")),
                        tuple(List.of(second.host()), failuresOf("aisle:2")));
    }

    @Test
    void aHangThatNobodyWaitsForAnyMoreIsNotMended() {
        hangForTwoMinutes(30);

        clients.forEach(Actor::stop);
        scene.run(120);

        assertThat(only())
                .returns(IncidentRecord.State.QUIET, IncidentRecord::state)
                .returns(false, IncidentRecord::isMended)
                .returns(true, IncidentRecord::isLastEstimated);
    }

    @Test
    void aPatternThatJoinsLateBringsItsFirstFailures() {
        work("aisle:1");
        clients.forEach(client -> client.repeatCounting("cart:1", 0.05, 0.3));
        scene.run(60);
        Actor holder = hang(scene.client(), "aisle:1", 900);
        scene.run(280);
        holder.take("cart:1");
        scene.run(200);

        scene.client().releaseAllFor(holder);
        scene.run(8);

        assertThat(only().cost().failed()).isEqualTo(failures());
    }

    @Test
    void anIncidentOfTheServiceKeepsItsCostAndCauseWhenAHangFollows() {
        scene = Scene.withLimits(20, 100);
        work("aisle:1");
        scene.run(60);
        Actor leaking = scene.client().leasing(900).waiting(2);
        IntStream.range(0, 25).forEach(number -> leaking.take("leak:" + number));
        scene.run(100);
        leaking.release();
        scene.run(5);
        long failed = only().cost().failed();

        long hangNanos = scene.nowNanos();
        hang(scene.client(), "aisle:1", 900);
        scene.run(200);

        assertThat(scene.insight().list().incidents())
                .map(IncidentList.Row::incident)
                .filteredOn(record -> record.subject().isEmpty())
                .singleElement()
                .satisfies(record -> {
                    assertThat(record.cost().failed()).isPositive().isCloseTo(failed, withinPercentage(1));
                    assertThat(record.lastNanos()).isLessThanOrEqualTo(hangNanos + 15 * SECOND);
                    assertThat(record.causes()).extracting(Finding::kind).containsExactly(FindingKind.CAPACITY);
                });
    }

    @Test
    void allOfALongOutageIsUnobservedAndTheTotalSaysSo() {
        scene = Scene.ofCluster();
        work("aisle:1");
        scene.run(60);

        scene.failOver(300);
        scene.run(330);

        assertThat(only().unobservedNanos()).isBetween(300 * SECOND, 301 * SECOND);
        assertThat(new IncidentRowFormatter(NameTable.EMPTY, CLOCK).total(only()))
                .startsWith("Requests could not be counted for 5 min");
    }

    @Test
    void aMendedIncidentKeepsItsFiguresAndClosesWhenItSaid() {
        scene.client().releaseFor(hangForTwoMinutes(0));
        scene.run(8);
        IncidentRecord mended = only();

        scene.run(600);

        assertThat(only().state()).isEqualTo(IncidentRecord.State.ENDED);
        assertThat(only())
                .returns(mended.cost(), IncidentRecord::cost)
                .returns(mended.lastNanos(), IncidentRecord::lastNanos)
                .returns(mended.causes(), IncidentRecord::causes);
        assertThat(mended.closesNanos().orElseThrow() - only().knownNanos()).isBetween(0L, 90 * SECOND);
    }

    @Test
    void aSecondCauseFollowsTheFirstWithItsOwnCulpritCostAndEnd() {
        Actor holder = hangForTwoMinutes(0);
        scene.client().releaseFor(holder);
        scene.run(20);
        long ofHang = failures();
        Actor crashing = hang(scene.client(), "aisle:3", 60);
        scene.run(3);
        crashing.crash();
        scene.run(30);
        assertThat(only().goesOn()).isTrue();
        assertThat(scene.insight().diagnosis().active())
                .extracting(Finding::kind)
                .containsExactly(FindingKind.DEAD_HOLDER);
        assertThat(only().cause()).map(Finding::kind).contains(FindingKind.DEAD_HOLDER);

        scene.run(40);

        IncidentRecord record = only();
        assertThat(record.causes())
                .extracting(
                        Finding::kind, Finding::culprits, cause -> cause.cost().failed())
                .containsExactly(
                        tuple(FindingKind.HANGING_HOLDER, List.of("10.0.3.7"), ofHang),
                        tuple(FindingKind.DEAD_HOLDER, List.of("10.0.3.9"), failures() - ofHang));
        assertThat(record.cost().failed()).isEqualTo(failures());
        assertThat(record.cause()).map(Finding::kind).contains(FindingKind.HANGING_HOLDER);
        assertThat(new IncidentRowFormatter(NameTable.EMPTY, CLOCK).causes(new IncidentList.Row(record, List.of())))
                .flatExtracting(IncidentRowFormatter.Cause::outcome)
                .containsExactly(
                        "It ended with a release by 10.0.3.8, which was not the holder.",
                        "It ended when the lease ran out.");
    }

    @Test
    void aSlowdownAfterAHangBeginsAfterItsRelease() {
        scene.client().releaseFor(hangForTwoMinutes(60));
        long mendedNanos = scene.nowNanos();
        scene.run(23);

        scene.clients(5).forEach(client -> client.repeat("aisle:3", 1.2, 0.1));
        scene.run(70);

        assertThat(scene.insight().diagnosis().active())
                .isNotEmpty()
                .allMatch(finding -> finding.sinceNanos() > mendedNanos);
    }

    @ParameterizedTest(name = "{0} clients hold {1} for {2} s")
    @CsvSource({"1, aisle:3, 2.6", "1, aisle:1, 8", "5, aisle:3, 1.2"})
    void laterTroubleInheritsNothingFromAHangThatWasReleased(int slowClients, String key, double holdSeconds) {
        for (Actor patient : scene.clients(12)) {
            clients.add(patient);
            patient.waiting(1).repeatCounting(clients.size() % 2 == 0 ? "aisle:1" : "aisle:3", 0.05, 2.5);
            scene.run(0.2);
        }
        Actor first = hangForTwoMinutes(60);
        scene.client().releaseFor(first);
        long mendedNanos = scene.nowNanos();
        scene.run(23);
        long ofHang = failures();

        scene.clients(slowClients).forEach(client -> client.repeat(key, holdSeconds, 1));

        scene.times(70, 1, _ -> {
            assertThat(scene.incidents()).flatExtracting(Incident::culprits).doesNotContain(first.host());
            assertThat(only().isMended() && only().causes().stream().anyMatch(Finding::goesOn))
                    .isFalse();
            assertThat(scene.insight().diagnosis().active()).allSatisfy(finding -> {
                assertThat(finding.sinceNanos()).isGreaterThan(mendedNanos);
                assertThat(finding.cost().failed()).isLessThanOrEqualTo(failures() - ofHang);
                assertThat(new FindingFormatter(NameTable.EMPTY, CLOCK).summary(finding))
                        .doesNotContain(first.host());
            });
        });
        assertThat(only().causes())
                .hasSizeGreaterThan(1)
                .first()
                .returns(List.of(first.host()), Finding::culprits)
                .returns(ofHang, hang -> hang.cost().failed());
    }

    @Test
    void aCauseThatEndsWhileTheObserverIsCutOffGetsItsLastFailures() {
        Actor holder = hangForTwoMinutes(30);
        scene.setReachable(false);
        scene.run(100);
        scene.client().releaseFor(holder);
        scene.run(100);

        scene.setReachable(true);
        scene.run(10);

        assertThat(scene.insight().list().incidents())
                .flatExtracting(row -> row.incident().causes())
                .filteredOn(cause -> cause.kind() == FindingKind.HANGING_HOLDER)
                .singleElement()
                // The requests that were waiting when the observer was cut off may have been spent in an outage.
                .satisfies(cause -> assertThat(cause.cost().failed()).isBetween(failures() - 3, failures()));
    }

    @Test
    void aHangThatWasReleasedStaysACauseAmongLocksThatExpireAgainAndAgain() {
        work("aisle:1");
        scene.run(60);
        crashWithLease(40);
        Actor holder = hang(scene.client(), "aisle:1", 600);
        scene.run(100);
        scene.client().releaseFor(holder);
        scene.run(5);

        IntStream.range(0, 4).forEach(_ -> crashWithLease(40));

        assertThat(only().causes()).extracting(Finding::kind).contains(FindingKind.UNRELEASED_LOCKS);
        assertThat(only().causes())
                .filteredOn(cause -> cause.kind() == FindingKind.HANGING_HOLDER)
                .flatExtracting(Finding::culprits)
                .containsExactly(holder.host());
    }

    private void crashWithLease(int seconds) {
        Actor holder = hang(scene.client(), "aisle:1", seconds);
        scene.run(3);
        holder.crash();
        scene.run(seconds);
    }

    @Test
    void causesThatAddUpToMoreThanTheTotalSayWhy() {
        work("aisle:1", "aisle:3");
        Actor rare = scene.client().waiting(2);
        scene.run(60);
        Actor holder = hang(scene.client(), "aisle:1", 900);
        holder.take("report");
        scene.run(3);
        holder.crash();
        rare.repeatCounting("report", 0.05, 50);
        scene.run(120);
        scene.client().releaseAllFor(holder);
        scene.run(5);
        hang(scene.client(), "aisle:3", 600);
        scene.run(40);

        assertThat(only().cost().failed()).isEqualTo(failures());
        assertThat(only().causes().stream()
                        .mapToLong(cause -> cause.cost().failed())
                        .sum())
                .isEqualTo(failures() + rare.failures());
        assertThat(new IncidentRowFormatter(NameTable.EMPTY, CLOCK)
                        .besideCauses(new IncidentList.Row(only(), List.of())))
                .containsExactly("The causes add up to more. They may have overlapped, or also held up other keys.");
    }

    @Test
    void aReleaseHasTheTimeAtWhichItEndedItsCause() {
        scene.client().releaseFor(hangForTwoMinutes(0.8));
        scene.run(8);
        long lateNanos = only().lastNanos() + SECOND * 9 / 10;
        ExplainedRelease release =
                new ExplainedRelease(Key.of("aisle:1"), 1, lateNanos, "ann", "", "10.0.0.5", "", "", "", true);
        IncidentRowFormatter words = new IncidentRowFormatter(NameTable.EMPTY, CLOCK);

        assertThat(words.causes(new IncidentList.Row(only(), List.of(release)))
                        .getFirst()
                        .outcome()
                        .getFirst())
                .startsWith("At " + words.last(only()));
    }

    @Test
    void anIncidentIsNeverMendedBesideACauseThatGoesOn() {
        Actor first = scene.client();
        for (Actor client : List.of(first, first.fork(), first.fork())) {
            scene.run(0.7);
            client.stayConnected();
            client.waiting(10).leasing(60).repeatCounting("scheduler", 52, 0.1);
        }
        scene.run(60);

        List<IncidentRecord> seen = new ArrayList<>();
        scene.times(120, 1, _ -> seen.add(only()));

        assertThat(seen.stream().map(IncidentRecord::state).distinct()).contains(IncidentRecord.State.OPEN);
        assertThat(seen)
                .filteredOn(IncidentRecord::isMended)
                .isNotEmpty()
                .flatExtracting(IncidentRecord::causes)
                .noneMatch(Finding::goesOn);
    }

    @Test
    void aHangThatEndsInACrashCountsEachFailureOnce() {
        hangCrashAndRelease();

        assertThat(only().causes())
                .extracting(Finding::kind)
                .containsExactly(FindingKind.HANGING_HOLDER, FindingKind.DEAD_HOLDER);
        assertThat(only().causes().stream()
                        .mapToLong(cause -> cause.cost().failed())
                        .sum())
                .isEqualTo(failures())
                .isEqualTo(only().cost().failed());
    }

    @Test
    void waitersThatLookedLikeStandbysAreCountedFromTheirFirstFailure() {
        Actor holder = scene.client().leasing(1_800);
        holder.take("import:1");
        scene.run(5);
        clients.add(scene.client().waiting(2));
        clients.getFirst().repeatCounting("import:1", 0.05, 0);
        scene.run(30);
        holder.crash();
        scene.run(120);
        scene.client().releaseFor(holder);
        scene.run(8);

        assertThat(only().cost().failed()).isEqualTo(failures()).isGreaterThan(70);
    }

    @Test
    void anIncidentThatOutlastsTheLedgersHourIsCountedWhole() {
        work("aisle:1");
        scene.run(60);
        Actor holder = hang(scene.client(), "aisle:1", 9_000);
        scene.run(4_000);
        scene.client().releaseFor(holder);
        scene.run(8);

        assertThat(only().cost().failed()).isEqualTo(failures());
    }

    @Test
    void harmThatOnlySumsShowIsDatedToTheMinute() {
        work("aisle:1");
        scene.run(120);
        clients.forEach(Actor::stop);
        clients.forEach(client -> client.repeatCounting("aisle:1", 1.5, 0.1));
        scene.run(150);

        assertThat(only().isSinceEstimated()).isTrue();
        assertThat(new IncidentRowFormatter(NameTable.EMPTY, CLOCK).began(only()))
                .matches("≈\\d\\d:\\d\\d");
        assertThat(only().cost().failed()).isBetween(failures() - 1, failures());
    }

    @Test
    void aRestartThatEndsAHangDoesNotBecomeItsCause() {
        scene = Scene.withoutDataDirectory();
        var _ = hangForTwoMinutes(0);
        scene.restart(2);
        scene.run(70);

        assertThat(scene.insight().list().incidents())
                .map(IncidentList.Row::incident)
                .filteredOn(record -> record.subject().equals("aisle:*"))
                .singleElement()
                .satisfies(
                        record -> assertThat(record.cause()).map(Finding::kind).contains(FindingKind.HANGING_HOLDER));
    }

    @Test
    void aRecordReadsTheSameAfterTheJournal() {
        hangCrashAndRelease();
        IncidentCodec codec = new IncidentCodec(CLOCK);
        IncidentRecord read = codec.decode(TestJournal.entryOf(only(), CLOCK, only().knownNanos()));
        IncidentRowFormatter words = new IncidentRowFormatter(NameTable.EMPTY, CLOCK);
        Function<IncidentRecord, List<Object>> told = record -> List.of(
                words.state(record),
                words.total(record),
                words.harm(record),
                words.closing(record),
                record.culprits(),
                words.causes(new IncidentList.Row(record, List.of())).stream()
                        .map(cause -> List.of(cause.period(), cause.lead().plain(), cause.cost(), cause.outcome()))
                        .toList());

        assertThat(told.apply(read)).isEqualTo(told.apply(only()));
    }

    @Test
    void anEntryOfVersion06ShowsItsTotalAndNotTheFailuresOfItsLastMinutes() {
        SentenceCodec sentences = new SentenceCodec(CLOCK);
        FindingMessage lastMinutes =
                new Measure.Failures(230, 0.2, 0).sentence(new Subject.OfKey(Key.of(KEY)), 300 * SECOND);
        IncidentEntry.Builder entry = IncidentEntry.newBuilder()
                .setSinceMillis(CLOCK.nowWallMillis())
                .setLastMillis(CLOCK.nowWallMillis() + 360_000)
                .setEndedMillis(CLOCK.nowWallMillis() + 700_000)
                .setHarm(sentences.encode(lastMinutes.inTense(false)))
                .setFailed(271)
                .setCause(FindingEntry.newBuilder()
                        .setKind("dead-holder")
                        .setSeverity("warning")
                        .addEvidence(Evidence.newBuilder()
                                .setName("latestWaitedSeconds")
                                .setFigure(90)));
        IncidentRecord record = new IncidentCodec(CLOCK)
                .decode(JournalEntry.newBuilder().setIncident(entry).build());
        IncidentRowFormatter words = new IncidentRowFormatter(NameTable.EMPTY, CLOCK);

        assertThat(words.harm(record)).isEqualTo("Requests for stock:count kept failing.");
        assertThat(words.total(record)).startsWith("Requests waited 1 min 30 s in total, and 271 failed.");
    }

    @Test
    void anEntryWithoutAnyFieldIsAnIncidentWithoutACause() {
        IncidentRecord record = new IncidentCodec(CLOCK).decode(JournalEntry.getDefaultInstance());

        assertThat(record.cause()).isEmpty();
        assertThat(record.harm()).isEmpty();
        assertThat(record.key()).isEmpty();
    }

    @Test
    void aSlowdownKeepsTheRecordOpenWhenACrashBesideItIsMended() {
        work("aisle:1", "aisle:2");
        scene.run(120);
        for (int index = 0; index < clients.size(); index++) {
            clients.get(index).stop();
            clients.get(index).repeatCounting("aisle:" + (1 + index / 3), 1.5, 0.1);
        }
        scene.run(5);
        Actor crashing = hang(scene.client(), "aisle:2", 3_000);
        scene.run(8);
        crashing.crash();
        scene.run(150);

        scene.client().releaseFor(crashing);

        scene.times(60, 1, _ -> assertThat(only().isMended()).isFalse());
    }

    @Test
    void theAlertTellsOfASecondCauseAsSoonAsTheRecordHasIt() {
        scene.client().releaseFor(hangForTwoMinutes(0));
        scene.run(25);
        Actor one = hang(scene.client(), "aisle:6", 900);
        Actor other = hang(scene.client(), "aisle:3", 900);
        scene.run(1);
        one.waiting(600).take("aisle:3");
        other.waiting(600).take("aisle:6");
        scene.run(8);

        scene.times(40, 1, _ -> {
            Incident page = scene.incidents().getFirst();
            IncidentFormatter words = new IncidentFormatter(NameTable.EMPTY, CLOCK);
            assertThat(page.culprits()).containsExactlyInAnyOrder(one.host(), other.host());
            assertThat(words.summary(page)).startsWith("Requests for aisle:* have failed, for more than one reason.");
            assertThat(words.advice(page)).contains("ends the deadlock");
        });
    }

    @Test
    void aDeadlockIsToBlameWhileASlowClientThatHasStoppedStillLingers() {
        work("aisle:1", "aisle:2");
        scene.run(120);
        for (String key : List.of("aisle:1", "aisle:2")) {
            Actor slow = scene.client().waiting(10);
            slow.repeat(key, 6, 2);
            scene.run(160);
            slow.stop();
            scene.run(12);
        }
        Actor one = hang(scene.client(), "aisle:1", 900);
        Actor other = hang(scene.client(), "aisle:2", 900);
        scene.run(1);
        one.waiting(600).take("aisle:2");
        other.waiting(600).take("aisle:1");

        scene.run(10);

        assertThat(only().blamed()).containsExactlyInAnyOrder(one.host(), other.host());
    }

    @Test
    void theTotalNeverDropsWhenLocksAreNoLongerLeftToExpire() {
        scene.client().releaseFor(hangForTwoMinutes(25));
        scene.run(3);
        Actor careless = scene.client().leasing(6).waiting(10);
        scene.times(7, 10, _ -> careless.take("aisle:3"));
        scene.run(12);
        Actor next = scene.client().leasing(6).waiting(10);
        scene.times(8, 10, _ -> next.take("aisle:1"));

        scene.run(620);

        assertThat(only().cost().failed()).isEqualTo(failures());
    }

    @Test
    void aHolderThatWakesUpAfterItsIncidentHasClosedRepeatsNothingOfIt() {
        Actor holder = hangForTwoMinutes(0);
        scene.client().releaseFor(holder);
        scene.run(2);
        scene.explainRelease(holder, "hangs", true);
        scene.run(560);
        IncidentRecord first = only();

        holder.release();
        scene.run(10);

        assertThat(scene.insight().list().incidents())
                .map(IncidentList.Row::incident)
                .satisfiesExactly(
                        late -> {
                            assertThat(late.causes())
                                    .extracting(Finding::kind)
                                    .containsExactly(FindingKind.LEASE_OVERRUN);
                            assertThat(late.cost().failed()).isZero();
                        },
                        earlier -> assertThat(earlier).isEqualTo(first));
    }

    @Test
    void theListTellsHowTheLastCauseEnded() {
        Actor first = hangForTwoMinutes(0);
        scene.client().releaseFor(first);
        scene.run(20);
        Actor crashing = hang(scene.client(), "aisle:3", 60);
        scene.run(3);
        crashing.crash();

        scene.run(700);

        assertThat(new IncidentRowFormatter(NameTable.EMPTY, CLOCK).outcome(new IncidentList.Row(only(), List.of())))
                .isEqualTo("It ended when the lease ran out.");
    }

    @Test
    void twoDeadHoldersThatOverlapAreBothListed() {
        for (int number = 1; number <= 4; number++) {
            scene.client().waiting(2).repeatCounting("aisle:" + number, 0.05, 0.3);
        }
        scene.run(60);
        List<String> hosts = new ArrayList<>();
        for (int number : List.of(1, 3)) {
            Actor holder = hang(scene.client(), "aisle:" + number, 45 - 5 * number);
            holder.take("aisle:" + (number + 1));
            scene.run(3);
            holder.crash();
            hosts.add(holder.host());
            scene.run(17);
        }

        scene.run(100);

        assertThat(scene.insight().list().ended())
                .filteredOn(finding -> finding.kind() == FindingKind.DEAD_HOLDER)
                .flatExtracting(Finding::culprits)
                .containsExactlyInAnyOrderElementsOf(hosts);
    }
}
