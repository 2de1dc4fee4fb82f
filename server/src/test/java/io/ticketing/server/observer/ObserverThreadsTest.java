package io.ticketing.server.observer;

import static io.ticketing.testing.Interleavings.require;
import static io.ticketing.testing.Interleavings.together;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.ConnectionDirectory;
import io.ticketing.testing.Interleavings;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the data that the lock table's thread writes while the observer port's thread reads it without locking. */
@Tag("long")
class ObserverThreadsTest {
    private static final long OWNER = 7L << Integer.SIZE;

    @Test
    void aPublishedEventIsThereUntilALaterOneTakesItsPlace() {
        Command request = new Command.Release(new Requester(1, 1), KeySet.of(Key.of("k")), 1);
        Interleavings.check(() -> {
            EventRing ring = new EventRing(2, new ConnectionDirectory(_ -> false));
            ring.onCommand(request, 1);
            together(
                    () -> {
                        ring.onCommand(request, 2);
                        ring.onCommand(request, 3);
                    },
                    () -> {
                        long newest = ring.published();
                        RingEntry entry = ring.read(newest);
                        require(entry == null ? newest == 1 : entry.atNanos() == newest, "only the first can be gone");
                    });
        });
    }

    @Test
    void observersLearnWhereAClientHasReconnected() {
        Interleavings.check(() -> {
            OwnerSeries series = new OwnerSeries();
            AtomicLong shown = new AtomicLong();
            Runnable look = () -> {
                if (!series.takeChanged().isEmpty()) {
                    shown.set(series.connectionOf(OWNER));
                }
            };
            series.acquired(1, OWNER);
            together(
                    () -> {
                        series.closed(1);
                        series.acquired(2, OWNER);
                    },
                    look);
            look.run();
            require(shown.get() == 2, "the last connection is shown");
        });
    }
}
