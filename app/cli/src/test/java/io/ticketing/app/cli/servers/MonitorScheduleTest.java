package io.ticketing.app.cli.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.state.Judges;
import io.ticketing.observer.proto.Judge;
import io.ticketing.server.observer.MonitorSite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MonitorScheduleTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final int NEVER = -1;
    private static final Judge OWN = Judges.builtIn("n0");
    private static final Optional<Judge> FREE = Optional.empty();
    private static final Optional<Judge> RIVAL = Optional.of(Judges.builtIn("n1"));
    private static final Optional<Judge> OPERATORS = Optional.of(Judges.ofOperator());

    /** The monotonic clock may begin anywhere. */
    private long nowNanos = Long.MAX_VALUE - 30 * SECOND;

    private final MonitorSchedule schedule = new MonitorSchedule(nowNanos);

    private int secondsUntil(BooleanSupplier step) {
        for (int seconds = 1; seconds <= 1_800; seconds++) {
            nowNanos += SECOND;
            if (step.getAsBoolean()) {
                return seconds;
            }
        }
        return NEVER;
    }

    private int secondsToStart(Optional<Judge> judge, MonitorSite.Place place) {
        return secondsUntil(() -> schedule.shouldStart(judge, place, nowNanos));
    }

    private int secondsToStart(Optional<Judge> judge) {
        return secondsToStart(judge, MonitorSite.Place.ALONE);
    }

    private int secondsToEnd(Optional<Judge> judge) {
        return secondsUntil(() -> schedule.shouldEnd(OWN, judge, nowNanos));
    }

    private static MonitorSite.Place place(int slot, int leader, Integer... answering) {
        return new MonitorSite.Place(slot, leader, List.of(answering));
    }

    @Test
    void aNewServerLetsAnEarlierMonitorComeBackFirst() {
        assertThat(secondsToStart(FREE)).isEqualTo(4);
    }

    @Test
    void anOperatorsMonitorEndsTheBuiltInOneAndHasAMinuteToRestart() {
        secondsToStart(FREE);
        assertThat(secondsToEnd(OPERATORS)).isEqualTo(1);
        schedule.noteEnd(OptionalInt.empty(), nowNanos);

        assertThat(secondsToStart(OPERATORS)).isEqualTo(NEVER);
        assertThat(secondsToStart(FREE)).isEqualTo(60);
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 1", "0, 0, 4", "2, 0, 8", "0, 2, 1", "2, 2, 4", "0, -1, 1", "1, -1, 4"})
    void nodesTakeTurnsWithAFollowerFirstAndTheLeaderNext(int slot, int leader, int seconds) {
        assertThat(secondsToStart(RIVAL, place(slot, leader, 0, 1, 2))).isEqualTo(NEVER);

        assertThat(secondsToStart(FREE, place(slot, leader, 0, 1, 2))).isEqualTo(seconds);
    }

    @Test
    void theLastNodeDoesNotWaitForTheDeadOnes() {
        secondsToStart(RIVAL, place(2, 0, 0, 1, 2));

        assertThat(secondsToStart(FREE, place(2, -1, 2))).isEqualTo(1);
    }

    @Test
    void aMonitorThatLosesToAnotherIsEndedAndOneThatWritesIsNot() {
        secondsToStart(FREE);

        assertThat(secondsToEnd(Optional.of(OWN))).isEqualTo(NEVER);
        assertThat(secondsToEnd(RIVAL)).isEqualTo(20);
    }

    @Test
    void aStarvedMonitorIsReplacedOnlyAfterTenMinutes() {
        secondsToStart(FREE);

        assertThat(secondsToEnd(FREE)).isEqualTo(600);
    }

    @Test
    void crashesDoubleThePauseUpToFiveMinutesUntilAMonitorLasts() {
        secondsToStart(FREE);
        List<Integer> pauses = new ArrayList<>();
        while (pauses.size() < 11) {
            schedule.noteEnd(OptionalInt.empty(), nowNanos);
            pauses.add(secondsToStart(FREE));
        }
        assertThat(pauses).containsExactly(1, 2, 4, 8, 16, 32, 64, 128, 256, 300, 300);

        secondsToEnd(Optional.of(OWN));
        schedule.noteEnd(OptionalInt.empty(), nowNanos);
        assertThat(secondsToStart(FREE)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 2})
    void aNodeThatCannotObserveTheLeaderWaitsUntilThatOneNoLongerLeads(int nextLeader) {
        secondsToStart(FREE, place(0, 1, 0, 1, 2));
        schedule.noteEnd(OptionalInt.of(1), nowNanos);

        assertThat(secondsToStart(FREE, place(0, 1, 0, 1, 2))).isEqualTo(NEVER);
        assertThat(secondsToStart(FREE, place(0, nextLeader, 0, 2))).isEqualTo(1);
    }
}
