package io.ticketing.app.console.fx;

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
class FrameCollectorThreadsTest {
    @Test
    void eachEventIsInOneFrameOrCountedAsMissed() {
        Changes event = Changes.NONE.withEvents(List.of(Observed.granted(1, "k", 1)), 0);
        Interleavings.check(() -> {
            FrameCollector collector = new FrameCollector(1);
            AtomicLong first = new AtomicLong();
            together(
                    () -> {
                        collector.add(ConsoleState.EMPTY, event);
                        collector.add(ConsoleState.EMPTY, event);
                    },
                    () -> first.set(count(collector.take())));
            require(first.get() + count(collector.take()) == 2, "both events count");
        });
    }

    private static long count(Frame frame) {
        return frame.events().size() + frame.missedEvents();
    }
}
