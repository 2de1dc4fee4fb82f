package io.ticketing.app.operations.analysis.incidents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Monitored;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Slow clients, slowdowns and unreleased locks are found in the holds of several minutes, which have other troubles too. */
class CausesFromSumsTest extends IncidentScene {
    private static final long SECOND = 1_000_000_000L;
    private static final String ONE = "aisle:1";
    private static final String OTHER = "aisle:2";

    private final Map<Actor, String> keys = new LinkedHashMap<>();
    private final List<Trouble> troubles = new ArrayList<>();

    /** What was done to the clients, and how many of their requests failed meanwhile. */
    private record Trouble(FindingKind kind, long sinceNanos, long untilNanos, long failed) {}

    @BeforeEach
    void work() {
        for (String key : List.of(ONE, OTHER)) {
            for (Actor client : scene.clients(3)) {
                keys.put(client, key);
                client.waiting(2).repeatCounting(key, 0.05, 0.3);
                scene.run(0.13);
            }
        }
        scene.run(120);
    }

    private long failures() {
        return keys.keySet().stream().mapToLong(Actor::failures).sum();
    }

    private void cause(FindingKind kind, Runnable fault) {
        long sinceNanos = scene.nowNanos();
        long before = failures();
        fault.run();
        troubles.add(new Trouble(kind, sinceNanos, scene.nowNanos(), failures() - before));
    }

    private void hang(String key, int seconds) {
        cause(FindingKind.HANGING_HOLDER, () -> {
            Actor holder = hang(scene.client(), key, 3_000);
            scene.run(seconds);
            holder.release();
        });
    }

    private void crash(String key, int leaseSeconds) {
        cause(FindingKind.DEAD_HOLDER, () -> {
            Actor holder = hang(scene.client(), key, leaseSeconds);
            scene.run(3);
            holder.crash();
            scene.run(leaseSeconds - 3);
        });
    }

    private void slowClient(String key, int seconds) {
        cause(FindingKind.SLOW_CLIENT, () -> {
            Actor slow = scene.client().waiting(10);
            slow.repeat(key, 6, 2);
            scene.run(seconds);
            slow.stop();
        });
    }

    private void slowdown(int seconds) {
        cause(FindingKind.SLOWDOWN, () -> {
            holdFor(1.5, 0.1);
            scene.run(seconds);
            holdFor(0.05, 0.3);
        });
    }

    private void holdFor(double seconds, double pauseSeconds) {
        keys.forEach((client, key) -> {
            client.stop();
            client.repeatCounting(key, seconds, pauseSeconds);
        });
    }

    private void leaveLocks(String key, int count) {
        Actor careless = scene.client().leasing(6).waiting(10);
        cause(FindingKind.UNRELEASED_LOCKS, () -> scene.times(count, 10, _ -> careless.take(key)));
    }

    private IncidentRecord only() {
        List<IncidentList.Row> rows = scene.insight().list().incidents();
        assertThat(rows).hasSize(1);
        return rows.getFirst().incident();
    }

    /** A cause that is read from sums may be off by two of their slots, and by the failures in those. */
    private void assertThatTheRecordTellsEachTrouble() {
        scene.run(90);
        IncidentRecord record = only();
        assertThat(record.cost().failed()).isEqualTo(failures());
        assertThat(record.causes())
                .extracting(Finding::kind)
                .containsExactlyElementsOf(troubles.stream().map(Trouble::kind).toList());
        assertThat(record.causes()).zipSatisfy(troubles, (cause, truth) -> {
            assertThat(cause.sinceNanos())
                    .as("beginning of %s", truth)
                    .isCloseTo(truth.sinceNanos(), within(10 * SECOND));
            assertThat(cause.lastNanos(scene.nowNanos()))
                    .as("end of %s", truth)
                    .isCloseTo(truth.untilNanos(), within(10 * SECOND));
            assertThat(cause.cost().failed()).as("cost of %s", truth).isCloseTo(truth.failed(), within(12L));
        });
    }

    @Test
    void aSlowClientAfterAMendJoinsTheRecordAlthoughItWouldNotPage() {
        hang(ONE, 150);
        scene.run(20);
        slowClient(OTHER, 52);

        assertThatTheRecordTellsEachTrouble();
    }

    @Test
    void unreleasedLocksInheritNothingFromACrashWithAnotherLease() {
        crash(ONE, 200);
        scene.run(12);
        leaveLocks(OTHER, 9);

        assertThatTheRecordTellsEachTrouble();
    }

    @Test
    void oneCrashWithSeveralLongLeasesIsNoPartOfUnreleasedLocks() {
        scene.clients(3).forEach(client -> client.waiting(2).repeat("aisle:3", 0.05, 0.3));
        scene.clients(3).forEach(client -> client.waiting(2).repeat("aisle:4", 0.05, 0.3));
        Actor crashing = hang(scene.client(), OTHER, 100);
        List.of("aisle:3", "aisle:4").forEach(crashing::take);
        scene.run(3);
        crashing.crash();
        scene.run(100);

        leaveLocks(ONE, 9);

        assertThat(scene.findings().only(FindingKind.UNRELEASED_LOCKS).culprits())
                .doesNotContain(crashing.host());
    }

    @Test
    void unreleasedLocksThatLeadUpToACrashOfTheirKeyAreItsFirstCause() {
        leaveLocks(ONE, 8);
        crash(ONE, 200);

        assertThatTheRecordTellsEachTrouble();
    }

    @Test
    void aSlowdownAfterASlowClientHasItsOwnTimeAndTheFailuresOfAllItsKeys() {
        slowClient(OTHER, 227);
        scene.run(6);
        slowdown(75);

        assertThatTheRecordTellsEachTrouble();
    }

    @Test
    void aSlowdownThatIsOverNeitherReturnsWithAShortHangNorReplacesIt() {
        slowdown(144);
        scene.run(120);
        hang(OTHER, 30);
        scene.run(20);

        assertThat(only().isMended()).isTrue();
        assertThatTheRecordTellsEachTrouble();
    }

    @Test
    void aSlowClientThatHasStoppedIsNotBlamedForALaterHang() {
        slowClient(ONE, 200);
        scene.run(12);
        hang(ONE, 100);

        assertThatTheRecordTellsEachTrouble();
    }

    @Test
    void aSlowClientBesideAHangOfAnotherKeyBeginsWithItsFirstLongHold() {
        Actor holder = hang(scene.client(), OTHER, 3_000);
        scene.run(20);
        long slowNanos = scene.nowNanos();
        Actor slow = scene.client().waiting(10);
        slow.repeat(ONE, 6, 3);
        scene.run(200);
        scene.client().releaseFor(holder);
        scene.run(120);
        slow.stop();
        scene.run(90);

        assertThat(only().causes())
                .extracting(Finding::culprits)
                .containsExactly(List.of(holder.host()), List.of(slow.host()));
        assertThat(only().causes().getLast().sinceNanos()).isCloseTo(slowNanos, within(10 * SECOND));
        assertThat(only().causes().stream()
                        .mapToLong(cause -> cause.cost().failed())
                        .sum())
                .isCloseTo(failures(), within(12L));
    }

    @Test
    void aSlowClientInheritsNothingFromItsOwnHangsThatCameOneAfterAnother() {
        Actor client = scene.client();
        for (int seconds : List.of(90, 70)) {
            cause(FindingKind.HANGING_HOLDER, () -> {
                var _ = hang(client, ONE, 3_000);
                scene.run(seconds);
                client.release();
            });
            scene.run(10);
        }
        cause(FindingKind.SLOW_CLIENT, () -> {
            client.repeat(ONE, 6, 2);
            scene.run(150);
            client.stop();
        });

        assertThatTheRecordTellsEachTrouble();
    }

    @Test
    void longLeasesThatKeepExpiringBesideShortOnesAreUnreleasedLocksToo() {
        Actor brief = scene.client().leasing(1).waiting(10);
        Actor lasting = scene.client().leasing(12).waiting(10);

        scene.times(40, 5, round -> {
            brief.take(OTHER);
            if (round % 3 == 0) {
                lasting.take(ONE);
            }
        });

        assertThat(scene.findings().only(FindingKind.UNRELEASED_LOCKS).culprits())
                .startsWith(lasting.host());
    }

    @Test
    void aMildCauseThatOutlastsThePageIsListedWithAllItsFailures() {
        hang(ONE, 150);
        scene.run(20);
        long before = failures();
        Actor slow = scene.client().waiting(10);
        scene.times(30, 20, _ -> slow.hold(OTHER, 3));
        scene.run(120);

        assertThat(only().state()).isEqualTo(IncidentRecord.State.ENDED);
        assertThat(scene.insight().list().warnings())
                .filteredOn(warning -> warning.kind() == FindingKind.SLOW_CLIENT)
                .singleElement()
                .satisfies(warning -> assertThat(warning.cost().failed()).isCloseTo(failures() - before, within(12L)));
    }

    @Test
    void theReleaseOfAHangIsNotTheOutcomeIfASlowClientCameLater() {
        hang(ONE, 150);
        scene.run(20);
        slowClient(OTHER, 100);
        scene.run(600);

        IncidentRowFormatter words = new IncidentRowFormatter(NameTable.EMPTY, Monitored.CLOCK);
        assertThat(only().state()).isEqualTo(IncidentRecord.State.ENDED);
        assertThat(words.outcome(new IncidentList.Row(only(), List.of()))).isEmpty();
    }

    @Test
    void aKeyHasItsOwnDeadHolderAndNotTheSlowdownOfItsPattern() {
        holdFor(1.5, 0.1);
        scene.run(200);
        Actor holder = hang(scene.client(), ONE, 3_000);
        scene.run(9);
        holder.crash();
        scene.run(20);

        Diagnosis diagnosis = scene.insight().diagnosis();
        assertThat(diagnosis.active())
                .extracting(Finding::kind)
                .containsExactly(FindingKind.SLOWDOWN, FindingKind.DEAD_HOLDER);
        assertThat(diagnosis.about(new Subject.OfKey(Key.of(ONE))))
                .map(Finding::kind)
                .contains(FindingKind.DEAD_HOLDER);
    }
}
