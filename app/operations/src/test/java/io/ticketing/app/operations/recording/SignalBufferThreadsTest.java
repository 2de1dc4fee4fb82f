package io.ticketing.app.operations.recording;

import static io.ticketing.testing.Interleavings.require;
import static io.ticketing.testing.Interleavings.together;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.testing.Interleavings;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class SignalBufferThreadsTest {
    @Test
    void eachEventIsRecordedOnceOrAsMissed() {
        Target target = ClusterObservations.cluster();
        HostPort node = ClusterObservations.observer(0);
        Signal event = new Signal.Events(List.of(Observed.granted(1, "k", 1)), 0);
        Interleavings.check(() -> {
            SignalBuffer buffer = new SignalBuffer(() -> 0, 2);
            buffer.opened(target, node);
            var _ = buffer.begin();
            buffer.onSignal(target, node, event);
            AtomicLong first = new AtomicLong();
            together(() -> buffer.onSignal(target, node, event), () -> first.set(takeAll(buffer)));
            require(first.get() + takeAll(buffer) == 2, "both events count");
        });
    }

    private static long takeAll(SignalBuffer buffer) {
        long count = 0;
        for (var next = buffer.take(); next.isPresent(); next = buffer.take()) {
            if (next.get().signal() instanceof Signal.Events batch) {
                count += batch.events().size() + batch.missed();
            }
        }
        return count;
    }
}
