package io.ticketing.server.endtoend;

import static io.ticketing.server.endtoend.Frames.acquire;
import static io.ticketing.server.endtoend.Frames.granted;
import static io.ticketing.server.endtoend.Frames.release;
import static io.ticketing.server.endtoend.Frames.released;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class KeepAliveOverTcpTest {
    private static final byte[] KEEP_ALIVE = {'\n'};

    @Test
    void aWaitersKeepAlivesAreAnsweredAndItKeepsItsPlace() throws IOException {
        try (TestServer server = TestServer.start();
                RawSocket holder = server.client();
                RawSocket waiter = server.client()) {
            holder.exchange(acquire(0, 600, 1, "k"), granted(1, 1, "k"));
            waiter.send(acquire(600, 600, 2, "k"));
            server.awaitWaiters(1);

            waiter.exchange(KEEP_ALIVE, KEEP_ALIVE).exchange(KEEP_ALIVE, KEEP_ALIVE);
            holder.exchange(release(1, "k"), released(1, "k"));

            waiter.expect(granted(2, 2, "k"));
            assertThat((long) server.read(it -> it.figures().protocolErrorCount()))
                    .isZero();
        }
    }
}
