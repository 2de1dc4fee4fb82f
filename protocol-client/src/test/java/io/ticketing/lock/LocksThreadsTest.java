package io.ticketing.lock;

import static io.ticketing.testing.Interleavings.require;
import static io.ticketing.testing.Interleavings.together;

import io.ticketing.protocol.Key;
import io.ticketing.testing.Interleavings;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The threads of a program beside the client's own. */
@Tag("slow")
class LocksThreadsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static Acquisition started(FakeClient client) {
        Acquisition acquisition =
                new Acquisition(new LockConnection(client), new ManualScheduler(), Key.of("k"), MINUTE, MINUTE);
        acquisition.start();
        return acquisition;
    }

    @Test
    void aGrantThatComesAsItsCallerLeavesIsReleasedOnce() {
        Interleavings.check(() -> {
            FakeClient client = new FakeClient();
            together(client::grant, started(client)::abandon);
            require(client.releasedTokens.size() == 1, "one release is sent");
        });
    }

    @Test
    void aLockThatTwoThreadsCloseIsReleasedOnce() {
        Interleavings.check(() -> {
            FakeClient client = new FakeClient();
            Acquisition acquisition = started(client);
            client.grant();
            HeldLock held = acquisition.result.join().orElseThrow();
            together(held::close, held::close);
            require(client.releasedTokens.size() == 1, "one release is sent");
        });
    }
}
