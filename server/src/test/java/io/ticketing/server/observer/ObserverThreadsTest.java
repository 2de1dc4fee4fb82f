package io.ticketing.server.observer;

import static io.ticketing.testing.Interleavings.require;
import static io.ticketing.testing.Interleavings.together;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.ConnectionDirectory;
import io.ticketing.testing.Interleavings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the data that the lock table's thread writes while the observer port's thread reads it without locking. */
@Tag("long")
class ObserverThreadsTest {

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
}
