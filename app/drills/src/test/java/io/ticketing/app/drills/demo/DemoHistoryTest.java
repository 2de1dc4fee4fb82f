package io.ticketing.app.drills.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.action.Sandbox;
import io.ticketing.app.operations.analysis.LiveAnalysis;
import io.ticketing.app.operations.analysis.alarms.ThresholdParser;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.incidents.WatchedTime;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.analysis.statistics.pattern.LeaseFit;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.history.Backfill;
import io.ticketing.app.operations.settings.AlarmSettings;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Observes the demo as the console does, and checks its simulated hour and the change to real time. */
@Tag("slow")
class DemoHistoryTest {
    private final Deque<AutoCloseable> running = new ArrayDeque<>();
    private final Store store = keep(new Store(System::nanoTime));
    private final LiveAnalysis analysis = keep(new LiveAnalysis(store, System::nanoTime, InstantSource.system()));
    private final List<Problem> problems = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() throws Exception {
        while (!running.isEmpty()) {
            running.pop().close();
        }
    }

    @Test
    void theEverydayDemoOpensOnAnUnbrokenHourWithTwoEndedFindingsAndAnActiveOne() {
        observe(keep(new DemoSandbox(Story.EVERYDAY, 0, _ -> {})).start(true));
        awaitHistory();
        assertAllFourUsesAndNoAlarm();
        assertNoShorterLeaseIsAdvisedForTheKeyWhoseHolderHung();
        long joinedEvents = diagnosis().scope().events();
        await("the clients go on in real time").until(() -> diagnosis().scope().events() > joinedEvents + 50);

        Diagnosis diagnosis = diagnosis();
        assertThat(diagnosis.active()).extracting(Finding::kind).containsExactly(FindingKind.HOT_KEY);
        assertThat(diagnosis.ended())
                .extracting(Finding::kind)
                .containsExactlyInAnyOrder(FindingKind.HOT_KEY, FindingKind.HANGING_HOLDER);
        assertThat(diagnosis.active().getFirst().clients())
                .hasSizeGreaterThan(1)
                .allSatisfy(client -> assertThat(DemoService.names().ofAddress(client.host()))
                        .map(Service::name)
                        .contains("checkout"));
        FindingFormatter formatter = new FindingFormatter(DemoService.names(), new ClockMapping(System.nanoTime(), 0));
        assertThat(diagnosis.ended())
                .extracting(formatter::summary)
                .as("the waiting that the hanging holder caused is still counted in its last moment")
                .anyMatch(summary -> summary.matches("billing-1 .* Requests waited \\d min .*"));
        assertThat(diagnosis.scope().unobservedNanos()).isZero();
        Activity activity = analysis.insights().newest().activity();
        assertThat(activity.markers()).isEmpty();
        assertThat(activity.grants().values()).hasSizeGreaterThan(715).allMatch(rate -> rate > 0);
        assertThat(problems).isEmpty();
    }

    @Test
    @Tag("long")
    void aStoryHasTheSameHistoryButOnlyItsOwnActiveFinding() {
        observe(keep(new DemoSandbox(Story.DEADLOCK, 0, _ -> {})).start(true));
        awaitHistory();

        assertThat(diagnosis().ended()).hasSize(2);
        await().until(() -> !diagnosis().active().isEmpty());
        assertThat(diagnosis().active()).extracting(Finding::kind).containsOnly(FindingKind.DEADLOCK);
    }

    @Test
    @Tag("long")
    void theMonitorWritesWhatTheSimulatedHourHadAndGoesOnWatching() {
        Sandbox.Start start =
                keep(new DemoSandbox(Story.EVERYDAY, 0, _ -> {}).withMonitor()).start(true);
        Target target = ((Sandbox.Start.Running) start).target();
        JournalLink link = new JournalLink(JournalDepth.JOURNAL_DEPTH_EVERYTHING, () -> new byte[0]);
        keep(link.attach(
                target.observer(),
                ObserverClient.start(
                        target.observerOptions(target.observer(), "test"), ObserverSubscription.EVERYTHING, _ -> {})));

        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            Journal journal = link.journal();
            long nowNanos = System.nanoTime();
            assertThat(journal.of(JournalEntry.KindCase.WATCH)).hasSize(2);
            assertThat(WatchedTime.of(journal).gaps(nowNanos - TimeUnit.MINUTES.toNanos(59), nowNanos))
                    .isEmpty();
            assertThat(journal.of(JournalEntry.KindCase.INCIDENT).values())
                    .map(JournalEntry::getIncident)
                    .extracting(
                            IncidentEntry::getSubject,
                            IncidentEntry::getTeam,
                            incident -> incident.getEndedMillis() != 0)
                    .containsExactlyInAnyOrder(
                            tuple("stock:sku-*", "Storefront", true),
                            tuple("ledger:main", "Payments", true),
                            tuple("stock:sku-*", "Storefront", false));
            assertThat(journal.of(JournalEntry.KindCase.MINUTE)).hasSizeGreaterThan(59);
        });
    }

    private void assertAllFourUsesAndNoAlarm() {
        assertThat(patternOf("ledger:main").profile().inferred()).contains(KeyUse.MUTEX);
        assertThat(patternOf("job:sitemap").profile().inferred()).contains(KeyUse.JOB);
        assertThat(patternOf("dispatcher:leader").profile().inferred()).contains(KeyUse.LEADER);
        assertThat(patternOf("dispatcher:leader").suggestedLeaseSeconds()).isZero();
        assertThat(patternOf("webhook:1").profile().inferred()).contains(KeyUse.MARKER);
        assertThat(patternOf("webhook:1").expiries())
                .as("more than ten a minute")
                .isGreaterThan(50);
        assertThat(analysis.alarms().newest().current()).isEmpty();
        assertThat(analysis.alarms().newest().ended()).isEmpty();
    }

    private void assertNoShorterLeaseIsAdvisedForTheKeyWhoseHolderHung() {
        PatternSummary ledger = patternOf("ledger:main");
        assertThat(Duration.ofNanos(ledger.longestHold()))
                .as("the hang is older than the five minutes that Patterns shows")
                .isLessThan(Duration.ofSeconds(10));
        assertThat(ledger.fit()).isEqualTo(LeaseFit.RARELY_NEEDED);
        assertThat(ledger.suggestedLeaseSeconds()).isZero();
    }

    @Test
    void aSandboxThatAlreadyRunsGetsTheClientsAndLosesThemAgain() {
        Sandbox sandbox = keep(new DemoSandbox(Story.EVERYDAY, 0, _ -> {}));
        Sandbox.Start quiet = sandbox.start(false);
        observe(quiet);

        assertThat(sandbox.start(true)).isEqualTo(quiet);
        await().until(() -> diagnosis().scope().events() > 0 && connections() > 0);

        sandbox.start(false);
        await().until(() -> connections() == 0);
        assertThat(store.state().facts().figures().getWaiters()).isZero();
    }

    private PatternSummary patternOf(String key) {
        return analysis.insights().newest().patterns().stream()
                .filter(summary -> summary.pattern().matches(Key.of(key)))
                .findFirst()
                .orElseThrow();
    }

    private long connections() {
        return store.state().facts().figures().getConnections();
    }

    private void observe(Sandbox.Start start) {
        Target target = ((Sandbox.Start.Running) start).target();
        analysis.alarms()
                .watch(AlarmSettings.DEFAULT.everywhere().stream()
                        .map(text -> ((ThresholdParser.Reading.Valid) ThresholdParser.read(text)).threshold())
                        .toList());
        keep(Backfill.into(analysis, store, problems::add));
        keep(new ObserveOnlyConnections(
                store,
                target,
                (node, wanted, signals) ->
                        ObserverClient.start(target.observerOptions(node, "test"), wanted, signals)));
    }

    private void awaitHistory() {
        await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> diagnosis().scope(),
                        scope -> !scope.isLoadingHistory()
                                && scope.toNanos() - scope.fromNanos() > TimeUnit.MINUTES.toNanos(59));
    }

    private Diagnosis diagnosis() {
        return analysis.insights().newest().diagnosisWith(analysis.alarms().newest());
    }

    private <T extends AutoCloseable> T keep(T part) {
        running.push(part);
        return part;
    }
}
