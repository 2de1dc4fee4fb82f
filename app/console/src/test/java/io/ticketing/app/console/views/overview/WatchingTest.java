package io.ticketing.app.console.views.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.JournalReach;
import io.ticketing.app.operations.analysis.incidents.WatchedTime;
import io.ticketing.observer.proto.JournalInfo;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WatchingTest {
    private static final JournalInfo WHOLE =
            JournalInfo.newBuilder().setOnDisk(true).setTakesMonitors(true).build();

    private static Watching dayOf(JournalScene scene) {
        OverviewSnapshot snapshot = scene.at(JournalScene.NOW);
        return new Watching(snapshot, snapshot.beginningOf(OverviewRange.DAY), true, JournalReach.of(snapshot.state()));
    }

    @Test
    void eachReasonForAnEmptyListIsToldAndNoneIsACalmDay() {
        JournalScene unread = new JournalScene(Optional.of(WHOLE));
        JournalScene unwatched = new JournalScene(Optional.of(WHOLE)).read();
        JournalScene closed = new JournalScene(Optional.of(JournalInfo.getDefaultInstance())).read();

        assertThat(dayOf(unread).sentence()).startsWith("Loading");
        assertThat(dayOf(unwatched).sentence()).contains("No monitor watches this", "Incidents before");
        assertThat(dayOf(closed).sentence()).contains("setting “monitor”");
        assertThat(new JournalScene[] {unread, unwatched, closed})
                .noneMatch(scene -> dayOf(scene).isComplete());
    }

    @Test
    void aMonitorThatStoppedLeavesAGap() {
        JournalScene scene = new JournalScene(Optional.of(WHOLE));
        scene.told.watched(-2_000, -300);

        Watching day = dayOf(scene.read());

        assertThat(day.sentence()).startsWith("No monitor has watched since");
        assertThat(day.gaps()).extracting(WatchedTime.Period::sinceNanos).containsExactly(scene.told.nanos(-300));
        assertThat(day.isComplete()).isFalse();
    }

    @Test
    void aReplayClaimsNoGapAfterItsLastWatchAndNoCalmEither() {
        JournalScene scene = new JournalScene(Optional.of(WHOLE));
        scene.told.watched(-2_000, -900).watched(-800, -300);
        Watching live = dayOf(scene.read());

        Watching replay = new Watching(live.snapshot(), live.fromNanos(), false, live.reach());

        assertThat(replay.gaps()).extracting(WatchedTime.Period::sinceNanos).containsExactly(scene.told.nanos(-900));
        assertThat(replay.sentence()).isEmpty();
        assertThat(replay.isComplete()).isFalse();
    }

    @Test
    void aSandboxGetsNoAdviceOnItsSetUp() {
        assertThat(dayOf(new JournalScene(Optional.of(WHOLE), true).read()).sentence())
                .isEmpty();
    }

    @Test
    void aWatchedDayNeedsNoWordUnlessARestartWouldLoseIt() {
        JournalScene kept = new JournalScene(Optional.of(WHOLE));
        JournalScene inMemory =
                new JournalScene(Optional.of(WHOLE.toBuilder().setOnDisk(false).build()));
        kept.told.watched(-2_000, 0);
        inMemory.told.watched(-2_000, 0);

        assertThat(dayOf(kept.read()).sentence()).isEmpty();
        assertThat(dayOf(kept).isComplete()).isTrue();
        assertThat(dayOf(inMemory.read()).sentence()).contains("only in memory");
    }

    @Test
    void aWindowThatHasGoneBackKnowsACalmDayAndARecordingOnlyItsOwnTime() {
        JournalScene scene = new JournalScene(Optional.of(WHOLE));
        scene.told.watched(-9_000, 0);
        Watching live = dayOf(scene.read());
        Watching goneBack = new Watching(live.snapshot(), live.fromNanos(), false, live.reach());
        long beganNanos = scene.told.nanos(-70);
        Watching file =
                new Watching(live.snapshot(), live.fromNanos(), false, new JournalReach(beganNanos, beganNanos));

        assertThat(goneBack).matches(Watching::isComplete).matches(WatchingTest::knowsDayBefore);
        assertThat(file).matches(day -> !day.isComplete() && !knowsDayBefore(day));
        assertThat(file.sentence()).startsWith("Incidents before");
    }

    @Test
    void aStormAfterACalmDayIsATrendUnlessItHasFilledTheJournal() {
        assertThat(stormWithRoom(10 << 20))
                .matches(day -> knowsDayBefore(day) && day.sentence().isEmpty());
        assertThat(stormWithRoom(300_000))
                .matches(day -> !knowsDayBefore(day) && day.sentence().startsWith("Incidents before"));
    }

    private static Watching stormWithRoom(long bytes) {
        JournalScene scene = new JournalScene(
                Optional.of(WHOLE.toBuilder().setIncidentBytes(bytes).build()));
        scene.told.watched(-9_000, 0);
        for (int minute = 100; minute < 600; minute++) {
            scene.told.incident("job:1", IncidentRecord.State.ENDED, -minute, -minute);
        }
        return dayOf(scene.read());
    }

    private static boolean knowsDayBefore(Watching watching) {
        return watching.periods(
                        OverviewRange.DAY,
                        JournalScene.NOW.nowNanos(),
                        watching.reach().incidentsNanos())
                .isBeforeWhole();
    }
}
