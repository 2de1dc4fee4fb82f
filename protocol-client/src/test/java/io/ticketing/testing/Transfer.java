package io.ticketing.testing;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** How a {@link FaultyProxy} carries the bytes of one direction. The connection ends when the transfer returns. */
public interface Transfer {
    Transfer PLAIN = InputStream::transferTo;

    void carry(InputStream from, OutputStream to) throws IOException, InterruptedException;

    /** Delays every byte by this latency, without limiting the throughput. */
    static Transfer delayed(Duration latency) {
        return (from, to) -> {
            try (ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor(
                    Thread.ofVirtual().factory())) {
                byte[] buffer = new byte[4_096];
                for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                    InputStream bytes = new ByteArrayInputStream(Arrays.copyOf(buffer, count));
                    var _ = later.schedule(() -> bytes.transferTo(to), latency.toNanos(), TimeUnit.NANOSECONDS);
                }
            }
        };
    }

    /** Limits the throughput of each connection. */
    static Transfer limited(int bytesPerSecond) {
        return (from, to) -> {
            byte[] buffer = new byte[32_768];
            for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                Thread.sleep(Duration.ofSeconds(count).dividedBy(bytesPerSecond));
                to.write(buffer, 0, count);
            }
        };
    }
}
