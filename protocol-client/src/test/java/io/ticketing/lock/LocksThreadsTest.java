package io.ticketing.lock;

import static io.ticketing.testing.Interleavings.require;
import static io.ticketing.testing.Interleavings.together;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.protocol.Key;
import io.ticketing.testing.Interleavings;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The threads of a program beside the client's own. */
@Tag("slow")
class LocksThreadsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static Acquisition acquisition(LockConnection connection) {
        return new Acquisition(connection, new ManualScheduler(), Key.of("k"), MINUTE, MINUTE);
    }

    private static Acquisition started(LockConnection connection) {
        Acquisition acquisition = acquisition(connection);
        acquisition.start();
        return acquisition;
    }

    @Test
    void aGrantThatComesAsItsCallerLeavesIsReleasedOnce() {
        Interleavings.check(() -> {
            FakeClient client = new FakeClient();
            together(client::grant, started(new LockConnection(client))::abandon);
            require(client.releasedTokens.size() == 1, "one release is sent");
        });
    }

    @Test
    void aGrantThatComesAsItsRequestIsTakenOverIsKeptOrReleasedButNotBoth() {
        Interleavings.check(() -> {
            FakeClient client = new FakeClient();
            LockConnection connection = new LockConnection(client);
            started(connection).abandon();
            var left = client.lastAcquire;
            Acquisition next = acquisition(connection);
            together(() -> left.complete(new AcquireOutcome.Granted(1)), next::start);
            require(next.result.isDone() == client.releasedTokens.isEmpty(), "it is kept or released");
            require(next.result.isDone() || client.acquires.size() == 2, "who did not get it asks anew");
        });
    }

    @Test
    void aLockThatTwoThreadsCloseIsReleasedOnce() {
        Interleavings.check(() -> {
            FakeClient client = new FakeClient();
            Acquisition acquisition = started(new LockConnection(client));
            client.grant();
            HeldLock held = acquisition.result.join().orElseThrow();
            together(held::close, held::close);
            require(client.releasedTokens.size() == 1, "one release is sent");
        });
    }
}
