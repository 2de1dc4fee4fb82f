package io.ticketing.app.console.views.overview.alarms;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.operations.analysis.alarms.Alarm;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlarmsViewModelTest {
    private final FakeAlarms alarms = new FakeAlarms();
    private final AlarmsViewModel model = new AlarmsViewModel(alarms);

    @Test
    void activeAlarmsComeBeforeEndedOnesNewestFirst() {
        Alarm over = FakeAlarms.ended(FakeAlarms.of(3, "key:c", 0), 20 * SECOND);
        alarms.setAlarms(List.of(FakeAlarms.of(1, "key:a", 0), FakeAlarms.of(2, "key:b", 0)), over);
        model.tick();

        assertThat(model.shown()).extracting(row -> row.value().number()).containsExactly(2L, 1L, 3L);
    }

    @Test
    void aRowStaysTheSameWhenItsAlarmEnds() {
        Alarm first = FakeAlarms.of(1, "key:a", 0);
        alarms.setAlarms(List.of(first, FakeAlarms.of(2, "key:b", 0)));
        model.tick();
        LiveRow<Alarm> row = model.shown().getLast();
        alarms.setAlarms(List.of(FakeAlarms.of(2, "key:b", 0)), FakeAlarms.ended(first, 20 * SECOND));
        model.tick();

        assertThat(model.shown().getLast()).isSameAs(row);
        assertThat(row.value().isActive()).isFalse();
    }
}
