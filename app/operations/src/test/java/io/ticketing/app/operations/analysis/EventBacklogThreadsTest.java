package io.ticketing.app.operations.analysis;

import static io.ticketing.testing.Interleavings.require;
import static io.ticketing.testing.Interleavings.together;

import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.testing.Interleavings;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class EventBacklogThreadsTest {
    @Test
    void eachEventIsTakenOnceOrCountedAsMissed() {
        Changes event = TestChanges.events(List.of(Observed.granted(1, "k", 1)));
        Interleavings.check(() -> {
            EventBacklog backlog = new EventBacklog(1);
            AtomicLong first = new AtomicLong();
            together(
                    () -> {
                        backlog.add(ConsoleState.EMPTY, event, 0);
                        backlog.add(ConsoleState.EMPTY, event, 0);
                    },
                    () -> first.set(take(backlog)));
            require(first.get() + take(backlog) == 2, "both events count");
        });
    }

    private static long take(EventBacklog backlog) {
        try {
            long count = 0;
            for (BacklogPart step : backlog.take(0)) {
                Changes changes = step.changes();
                count += changes.events().size() + changes.missedEvents();
            }
            return count;
        } catch (InterruptedException interrupted) {
            throw new AssertionError(interrupted);
        }
    }
}
