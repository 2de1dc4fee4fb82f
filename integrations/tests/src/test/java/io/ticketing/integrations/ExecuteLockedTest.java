package io.ticketing.integrations;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.lock.LockException;
import io.ticketing.protocol.WireVersion;
import io.ticketing.spring.LostAfterWorkException;
import io.ticketing.spring.TicketingLockRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the caller of each {@code executeLocked} can tell what became of the work and of the lock. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ExecuteLockedTest {
    /** This duration is longer than the test's timeout, so that no test can pass because a lease expired. */
    private static final Duration LONG = ofMinutes(4);

    @AutoClose
    private final LockServer server = new LockServer();

    private final TicketingLockRegistry registry =
            new TicketingLockRegistry(server.connect(WireVersion.V0_3), "", LONG);

    enum Method {
        RUN,
        RUN_WITH_WAIT,
        CALL,
        CALL_WITH_WAIT
    }

    private void execute(Method method, String key, Callable<String> work) throws Exception {
        switch (method) {
            case RUN ->
                registry.executeLocked(key, () -> {
                    var _ = work.call();
                });
            case RUN_WITH_WAIT ->
                registry.executeLocked(key, LONG, () -> {
                    var _ = work.call();
                });
            case CALL -> registry.executeLocked(key, () -> work.call());
            case CALL_WITH_WAIT -> registry.executeLocked(key, LONG, () -> work.call());
        }
    }

    private String shipAndLose(String key) {
        server.forceRelease(key);
        return "shipped";
    }

    @ParameterizedTest
    @EnumSource
    void aLostLockSaysThatTheWorkHasReturnedAndWithWhat(Method method) {
        boolean hasResult = method == Method.CALL || method == Method.CALL_WITH_WAIT;

        assertThatThrownBy(() -> execute(method, "order", () -> shipAndLose("order")))
                .isInstanceOfSatisfying(LostAfterWorkException.class, lost -> {
                    assertThat(lost.reason()).isEqualTo(LockException.Reason.LOST);
                    assertThat(lost.result()).isEqualTo(hasResult ? "shipped" : null);
                })
                .hasMessageContaining("order");
    }

    @ParameterizedTest
    @EnumSource
    void aLostLockDoesNotHideWhatTheWorkThrew(Method method) {
        IOException failure = new IOException("of the work");

        assertThatThrownBy(() -> execute(method, "order", () -> {
                    server.forceRelease("order");
                    throw failure;
                }))
                .isSameAs(failure);
        assertThat(failure.getSuppressed())
                .singleElement()
                .hasFieldOrPropertyWithValue("reason", LockException.Reason.LOST);
    }

    @ParameterizedTest
    @EnumSource
    void theLossOfAnInnerLockDoesNotSayThatTheOuterWorkHasReturned(Method method) {
        assertThatThrownBy(() ->
                        execute(method, "order", () -> registry.executeLocked("stock", () -> shipAndLose("stock"))))
                .isNotInstanceOf(LostAfterWorkException.class)
                .hasFieldOrPropertyWithValue("reason", LockException.Reason.LOST)
                .cause()
                .hasFieldOrPropertyWithValue("result", "shipped")
                .hasMessageContaining("stock");
        assertThat(server.keyCount()).isZero();
    }
}
