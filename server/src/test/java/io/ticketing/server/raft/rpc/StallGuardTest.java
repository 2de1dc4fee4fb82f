package io.ticketing.server.raft.rpc;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.testing.VirtualClock;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.Test;

/**
 * Tests the timeouts of {@link StallGuard} in virtual time, which advances during a write or when the test advances it.
 */
class StallGuardTest {
    private static final int LIMIT_MILLIS = 3_000;

    private final VirtualClock clock = new VirtualClock(0);
    private int timersSet;
    private boolean isClosed;
    private final StallGuard guard = new StallGuard(() -> isClosed = true, LIMIT_MILLIS, clock::nanos, this::plan);

    private void plan(long nanos, Runnable task) {
        timersSet++;
        clock.after(nanos, task);
    }

    private void pass(long millis) {
        clock.advance(MILLISECONDS.toNanos(millis));
    }

    private void write(int bytes, long millisForEachSlice) throws IOException {
        OutputStream link = new OutputStream() {
            @Override
            public void write(int value) {
                throw new UnsupportedOperationException();
            }

            @Override
            public void write(byte[] slice, int offset, int length) {
                pass(millisForEachSlice * Math.ceilDiv(length, StallGuard.SLICE_BYTES));
            }
        };
        guard.guard(link).write(new byte[bytes]);
    }

    @Test
    void aWriteThatStallsAfterOthersClosesTheConnectionAtItsOwnLimit() throws IOException {
        write(1, 1_000);
        write(1, LIMIT_MILLIS - 1);
        assertThat(isClosed).isFalse();

        assertThatThrownBy(() -> write(1, LIMIT_MILLIS)).isInstanceOf(SocketTimeoutException.class);
        assertThat(isClosed).isTrue();
    }

    @Test
    void aLongMessageMayTakeLongerThanTheLimitWhileItMakesProgress() throws IOException {
        write(10 * StallGuard.SLICE_BYTES, LIMIT_MILLIS - 1);

        assertThat(isClosed).isFalse();
    }

    @Test
    void anIdleConnectionStaysOpenAndKeepsNoTimer() throws IOException {
        write(1, 0);
        pass(10 * LIMIT_MILLIS);

        assertThat(isClosed).isFalse();
        assertThat(clock.timerCount()).isZero();
    }

    @Test
    void aShortLimitHoldsRightAfterALongOne() throws IOException {
        guard.limitTo(60_000);
        write(1, 0);
        guard.limitTo(LIMIT_MILLIS);

        assertThatThrownBy(() -> write(1, LIMIT_MILLIS)).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void aBusyConnectionSetsItsTimerOnceForEachLimit() throws IOException {
        for (int i = 0; i < LIMIT_MILLIS - 1; i++) {
            write(1, 1);
        }

        assertThat(timersSet).isEqualTo(1);
    }
}
