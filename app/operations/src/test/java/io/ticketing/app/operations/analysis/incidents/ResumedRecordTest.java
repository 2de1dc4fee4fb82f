package io.ticketing.app.operations.analysis.incidents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Monitored;
import io.ticketing.app.operations.analysis.journal.JournalWriter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A monitor is restarted in the middle of a hang, and goes on with the record of the journal. */
class ResumedRecordTest extends IncidentScene {
    private static final int HOUR_SECONDS = 3_600;

    private final Monitored server = scene.monitorWithOwnAnalyses();
    private Analysis monitor = Analysis.withoutTimelines(new AnalysisRequest(), Monitored.CLOCK::wallMillisAt);
    private JournalWriter writer = new JournalWriter(server::write);
    private List<Actor> clients = List.of();

    private Actor hangBefore(int waiters) {
        server.follow(monitor, true);
        clients = scene.clients(waiters);
        clients.forEach(client -> client.waiting(1).repeatCounting(KEY, 0.002, 0.3));
        watch(60);
        Actor holder = hang(scene.client(), KEY, 3_000);
        watch(153);
        server.leave(monitor);
        return holder;
    }

    private void restart(int historySeconds) {
        monitor = server.arrive(new AnalysisRequest(), historySeconds, true);
        writer = new JournalWriter(server::write);
    }

    private void watch(int seconds) {
        scene.times(
                seconds,
                1,
                _ -> writer.write(
                        monitor,
                        NameTable.EMPTY,
                        new ClockMapping(scene.nowNanos(), Monitored.CLOCK.wallMillisAt(scene.nowNanos()))));
    }

    private IncidentRecord only() {
        List<IncidentList.Row> rows = monitor.incidentList(scene.nowNanos()).incidents();
        assertThat(rows).hasSize(1);
        return rows.getFirst().incident();
    }

    @Test
    void theHistoryGivesEachFailureOfABusyKeyOnce() {
        Actor holder = hangBefore(40);
        scene.run(10);
        restart(HOUR_SECONDS);
        watch(100);

        scene.client().releaseFor(holder);
        watch(30);

        assertThat(only().cost().failed())
                .isEqualTo(clients.stream().mapToLong(Actor::failures).sum());
    }

    @Test
    void aHangThatOutlastsAGapWithoutHistoryStaysOneCause() {
        Actor holder = hangBefore(3);
        scene.run(60);
        restart(0);
        watch(200);

        scene.client().releaseFor(holder);
        watch(10);

        assertThat(only().causes()).extracting(Finding::culprits).containsExactly(List.of(holder.host()));
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 90})
    void aDeadHolderStaysOneWithoutTheHistoryOfItsDisconnect(int awaySeconds) {
        server.follow(monitor, true);
        scene.clients(3).forEach(client -> client.waiting(1).repeatCounting(KEY, 0.002, 0.3));
        watch(60);
        Actor holder = hang(scene.client(), KEY, 3_000);
        watch(3);
        holder.crash();
        watch(150);
        server.leave(monitor);
        scene.run(awaySeconds);

        restart(0);
        watch(200);

        assertThat(only().causes())
                .extracting(Finding::kind, Finding::culprits, Finding::goesOn)
                .containsExactly(tuple(FindingKind.DEAD_HOLDER, List.of(holder.host()), true));
    }

    @Test
    void anEndThatNobodySawIsAnEstimate() {
        Actor holder = hangBefore(3);
        scene.run(60);
        scene.client().releaseFor(holder);
        scene.run(30);

        restart(0);
        watch(150);

        assertThat(only()).returns(false, IncidentRecord::isMended).returns(true, IncidentRecord::isLastEstimated);
    }

    @ParameterizedTest
    @CsvSource({"12, 40, 150", "25, 15, 150", "0, 70, 200", "0, 15, 125"})
    void aCauseKeepsTheBeginningAndTheCostThatTheHistoryLacks(int calmSeconds, int awaySeconds, int historySeconds) {
        server.follow(monitor, true);
        for (String key : List.of("ship:1", "ship:2")) {
            scene.clients(3).forEach(client -> client.waiting(1).repeatCounting(key, 0.04, 0.5));
        }
        watch(60);
        Actor slow = scene.client().waiting(10);
        slow.repeat("ship:1", 4, 1);
        watch(300);
        if (calmSeconds > 0) {
            slow.stop();
            watch(calmSeconds);
        }
        long sinceNanos = only().cause().orElseThrow().sinceNanos();
        server.leave(monitor);
        scene.run(awaySeconds);

        restart(historySeconds);
        watch(40);
        slow.stop();
        watch(200);

        assertThat(only().causes()).singleElement().satisfies(cause -> {
            assertThat(cause.sinceNanos()).isCloseTo(sinceNanos, within(1_000_000_000L));
            assertThat(cause.cost().failed()).isEqualTo(only().cost().failed());
        });
    }

    @Test
    void aLaterCrashDoesNotMakeAnEarlierCommandADeadHolder() {
        server.follow(monitor, true);
        scene.clients(3).forEach(client -> client.waiting(2).repeatCounting(KEY, 0.05, 0.3));
        watch(60);
        Actor command = scene.client().waiting(10).leasing(50);
        command.take(KEY, () -> scene.after(0.05, command::crash));
        watch(450);
        Actor holder = hang(scene.client(), KEY, 50);
        watch(5);
        holder.crash();
        watch(100);

        Analysis late = server.arrive(new AnalysisRequest(), HOUR_SECONDS, true);
        watch(2);

        assertThat(late.diagnosis(scene.nowNanos()).ended())
                .filteredOn(finding -> finding.kind() == FindingKind.DEAD_HOLDER)
                .flatExtracting(Finding::culprits)
                .containsExactly(holder.host());
    }

    @Test
    void aCauseAddsWhatWasSeenAfterAGapToWhatWasCountedBeforeIt() {
        Actor holder = hangBefore(3);
        scene.run(60);
        restart(30);
        watch(100);

        scene.client().releaseFor(holder);
        watch(10);

        assertThat(only().causes())
                .extracting(cause -> cause.cost().failed())
                .containsExactly(only().cost().failed());
    }

    @Test
    void aHangRightAfterOneThatEndedWhileNobodyWatchedHasItsOwnBeginning() {
        Actor first = hangBefore(3);
        scene.client().releaseFor(first);
        scene.run(2);
        restart(HOUR_SECONDS);
        watch(3);
        long secondNanos = scene.nowNanos();
        var _ = hang(scene.client(), KEY, 3_000);

        watch(90);

        assertThat(only().causes()).hasSize(2);
        assertThat(only().causes().getLast().sinceNanos()).isCloseTo(secondNanos, within(1_000_000_000L));
    }

    @Test
    void aLateReaderDoesNotTakeTheJournalsRecordOfTheSameIncidentForAnEarlierOne() {
        server.follow(monitor, true);
        scene.clients(3).forEach(client -> client.waiting(1).repeatCounting(KEY, 0.002, 0.3));
        watch(60);
        long sinceNanos = scene.nowNanos();
        Actor holder = hang(scene.client(), KEY, 3_000);
        watch(100);
        scene.client().releaseFor(holder);
        watch(560);

        Analysis late = server.arrive(new AnalysisRequest(), HOUR_SECONDS, true);

        assertThat(late.incidentRecords())
                .singleElement()
                .satisfies(own -> assertThat(own.sinceNanos()).isCloseTo(sinceNanos, within(1_000_000_000L)));
    }

    @Test
    void aSecondCrashInThePatternDoesNotGoOnFromTheFirst() {
        server.follow(monitor, true);
        for (int number = 1; number <= 4; number++) {
            scene.client().waiting(2).repeatCounting("aisle:" + number, 0.05, 0.3);
        }
        watch(60);
        List<Long> crashedNanos = new ArrayList<>();
        for (int number : List.of(1, 3)) {
            Actor holder = hang(scene.client(), "aisle:" + number, number == 1 ? 200 : 900);
            holder.take("aisle:" + (number + 1));
            crashedNanos.add(scene.nowNanos());
            watch(3);
            holder.crash();
            watch(90);
        }
        server.leave(monitor);
        scene.run(30);

        restart(20);
        watch(120);

        assertThat(only().causes())
                .hasSize(2)
                .zipSatisfy(
                        crashedNanos,
                        (cause, nanos) -> assertThat(cause.sinceNanos()).isCloseTo(nanos, within(5_000_000_000L)));
    }
}
