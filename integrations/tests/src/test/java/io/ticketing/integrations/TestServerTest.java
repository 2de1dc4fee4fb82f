package io.ticketing.integrations;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.lock.HeldLock;
import io.ticketing.lock.LockException;
import io.ticketing.lock.Locks;
import io.ticketing.testserver.TestServer;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TestServerTest {
    /** This duration is longer than the test's timeout, so that no test can pass because a lease expired. */
    private static final Duration LONG = ofMinutes(4);

    @AutoClose
    private final TestServer server = TestServer.start();

    @AutoClose
    private final Locks locks = Locks.connect(server.address());

    @Test
    void aForceReleaseFreesTheKeyAndItsHolderFindsOutAtTheRelease() throws InterruptedException {
        HeldLock lost = locks.acquire("order:42", LONG, LONG);

        server.forceRelease("order:42");

        try (HeldLock next = locks.tryAcquire("order:42", LONG).orElseThrow()) {
            assertThat(next.fencingToken()).isGreaterThan(lost.fencingToken());
            assertThat(lost.isHeld()).isTrue();
            assertThatThrownBy(lost::close).hasFieldOrPropertyWithValue("reason", LockException.Reason.LOST);
        }
    }

    @Test
    void aForceReleaseOfAFreeKeyNamesTheKeysThatAreHeld() throws InterruptedException {
        try (HeldLock _ = locks.acquire("shop:order:42", LONG, LONG)) {
            assertThatThrownBy(() -> server.forceRelease("order:42"))
                    .hasMessageContainingAll("Nobody holds order:42", "shop:order:42");
        }
    }

    @Test
    void aClosedServerRefusesAForceRelease() {
        server.close();

        assertThatThrownBy(() -> server.forceRelease("order:42")).hasMessageContaining("the server is closed");
    }

    @Test
    void aLaterServerHasItsOwnLocksAndHigherTokens() throws InterruptedException {
        try (HeldLock first = locks.acquire("order:42", LONG, LONG);
                TestServer later = TestServer.start();
                Locks others = Locks.connect(later.address());
                HeldLock second = others.acquire("order:42", LONG, LONG)) {
            assertThat(second.fencingToken()).isGreaterThan(first.fencingToken());
        }
    }
}
