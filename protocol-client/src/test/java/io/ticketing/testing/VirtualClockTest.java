package io.ticketing.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class VirtualClockTest {
    private final VirtualClock clock = new VirtualClock(100);
    private final List<String> ran = new ArrayList<>();

    @Test
    void timersRunAtTheirInstantsAndTiesInTheOrderInWhichTheyWereSet() {
        clock.after(2, () -> clock.after(3, note("d")));
        List.of("a", "b", "c").forEach(name -> clock.after(5, note(name)));
        clock.after(7, note("last"));

        clock.advance(6);
        assertThat(ran).containsExactly("a 105", "b 105", "c 105", "d 105");
        assertThat(clock.nanos()).isEqualTo(106);

        clock.advance(1);
        assertThat(ran).endsWith("last 107");
    }

    @Test
    void cancellingRemovesOnlyThatTimer() {
        Runnable task = note("a");
        clock.after(1, task);
        clock.after(1, task).cancel();
        assertThat(clock.timerCount()).isOne();

        clock.advance(1);
        assertThat(ran).containsExactly("a 101");
    }

    @Test
    void aSkippedTimerRunsLate() {
        clock.after(1, note("a"));
        clock.skip(9);
        assertThat(ran).isEmpty();

        clock.advance(0);
        assertThat(ran).containsExactly("a 109");
    }

    @Test
    void submittedTasksRunOnRequestAndBetweenTimers() {
        clock.after(0, () -> clock.submit(note("b")));
        clock.after(0, note("c"));
        clock.submit(note("a"));
        clock.runSubmitted();
        assertThat(ran).containsExactly("a 100");

        clock.advance(0);
        assertThat(ran).containsExactly("a 100", "b 100", "c 100");
    }

    @Test
    void aTimerCanMoveTheEndOfTheRun() {
        AtomicLong endNanos = new AtomicLong(200);
        clock.after(1, () -> endNanos.set(110));
        clock.after(5, note("a"));
        clock.after(11, note("b"));

        clock.runUntil(endNanos::get);
        assertThat(ran).containsExactly("a 105");
        assertThat(clock.nanos()).isEqualTo(105);
    }

    private Runnable note(String name) {
        return () -> ran.add(name + " " + clock.nanos());
    }
}
