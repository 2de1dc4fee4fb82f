package io.ticketing.app.ui.alarms;

import static io.ticketing.app.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.threshold.AlarmsSnapshot;
import io.ticketing.app.threshold.WatchedServer;
import io.ticketing.observer.ObservedKey;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AlarmNoticesTest {
    private final AlarmNotices notices = new AlarmNotices();

    @Test
    void whatStartsTogetherIsToldTogether() {
        AlarmsSnapshot many = snapshot(LongStream.rangeClosed(1, 150)
                .mapToObj(number -> FakeAlarms.of(number, "key:" + number, number * SECOND / 100))
                .toList());

        assertThat(notices.due(many, SECOND)).isEmpty();
        assertThat(notices.due(many, 3 * SECOND)).hasSize(150);
        assertThat(notices.due(many, 100 * SECOND)).isEmpty();
    }

    @Test
    void oneThatComesAndGoesIsToldOnceInTenMinutes() {
        assertThat(notices.due(one(1, "key:a", 0), 2 * SECOND)).hasSize(1);
        assertThat(notices.due(one(2, "key:a", 100 * SECOND), 110 * SECOND)).isEmpty();
        assertThat(notices.due(one(3, "key:b", 200 * SECOND), 210 * SECOND)).hasSize(1);
        assertThat(notices.due(one(4, "key:a", 700 * SECOND), 710 * SECOND)).hasSize(1);
    }

    @Test
    void whatEndedBeforeItsTurnIsNotTold() {
        assertThat(notices.due(one(1, "key:a", 0), 2 * SECOND)).hasSize(1);
        assertThat(notices.due(one(2, "key:b", 3 * SECOND), 6 * SECOND)).isEmpty();
        assertThat(notices.due(AlarmsSnapshot.NONE, 40 * SECOND)).isEmpty();
    }

    @Test
    void anHourOfAConnectionThatComesAndGoesIsNoStorm() {
        WatchedServer server = new WatchedServer();
        server.watch("waiters>5", "wait>20s", "node-down");
        ObservedKey[] crowded = IntStream.range(0, 100)
                .mapToObj(i -> server.waitedFor("key:" + i, 6))
                .toArray(ObservedKey[]::new);
        server.single(crowded);
        List<Integer> told = new ArrayList<>();
        for (int minute = 0; minute < 60; minute++) {
            follow(server.lose(), 30, told);
            follow(server.back(crowded), 30, told);
        }

        assertThat(told).as("alarms of each notice").hasSizeBetween(2, 20);
    }

    private void follow(WatchedServer server, int seconds, List<Integer> told) {
        for (int i = 0; i < seconds; i++) {
            server.looks(1);
            List<Alarm> due = notices.due(server.monitor.snapshot(), server.now);
            if (!due.isEmpty()) {
                told.add(due.size());
            }
        }
    }

    private static AlarmsSnapshot one(long number, String key, long startNanos) {
        return snapshot(List.of(FakeAlarms.of(number, key, startNanos)));
    }

    private static AlarmsSnapshot snapshot(List<Alarm> current) {
        return new AlarmsSnapshot(current, List.of(), 0, 0);
    }
}
