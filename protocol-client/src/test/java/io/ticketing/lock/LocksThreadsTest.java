package io.ticketing.lock;

import static io.ticketing.testing.Interleavings.require;
import static io.ticketing.testing.Interleavings.together;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.protocol.Key;
import io.ticketing.testing.Interleavings;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how the threads of an application interact with the client's own threads. */
@Tag("long")
class LocksThreadsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static Acquisition acquisition(LockConnection connection) {
        return new Acquisition(connection, Key.of("k"), MINUTE, MINUTE, Acquirer.asynchronous(false));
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
            together(client::grant, started(client.lockConnection(new ManualScheduler()))::abandon);
            require(client.releasedTokens.size() == 1, "one release is sent");
        });
    }

    @Test
    void aGrantThatComesAsItsRequestIsTakenOverIsKeptOrReleasedButNotBoth() {
        Interleavings.check(() -> {
            FakeClient client = new FakeClient();
            LockConnection connection = client.lockConnection(new ManualScheduler());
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
            Acquisition acquisition = started(client.lockConnection(new ManualScheduler()));
            client.grant();
            HeldLock held = acquisition.result.join().orElseThrow();
            together(held::close, held::close);
            require(client.releasedTokens.size() == 1, "one release is sent");
        });
    }

    @Test
    void aSlotThatIsFreedAsItsNextCallerLeavesIsNotLost() {
        Interleavings.check(() -> {
            Key key = Key.of("k");
            RequestSlots slots = new RequestSlots(1);
            var _ = slots.take(key, true);
            var leaving = slots.take(key, true);
            var last = slots.take(key, true);
            together(() -> slots.free(key, true), () -> leaving.cancel(false));
            require(leaving.isCancelled() == last.isDone(), "exactly one caller has the slot");
        });
    }
}
