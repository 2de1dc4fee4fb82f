package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.replica.GrantTimes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrantAgesFileTest {
    private static final long SECOND = 1_000_000_000L;

    private Path file;

    @BeforeEach
    void writeAGrantOfTenSecondsAgo(@TempDir Path directory) throws IOException {
        file = directory.resolve("ages");
        new GrantAgesFile(file, () -> 15 * SECOND, () -> new Uptime("one", 100 * SECOND))
                .write(GrantTimes.upTo(7, 5 * SECOND));
    }

    private byte[] agesAt(String boot) {
        return new GrantAgesFile(file, () -> 0, () -> new Uptime(boot, 160 * SECOND))
                .read()
                .toAges(0);
    }

    @Test
    void downtimeCountsUnlessTheMachineWasRebooted() {
        assertThat(ByteBuffer.wrap(agesAt("one")).getLong(Long.BYTES)).isBetween(69 * SECOND, 70 * SECOND);
        assertThat(ByteBuffer.wrap(agesAt("two")).getLong(Long.BYTES)).isEqualTo(10 * SECOND);
    }

    @Test
    void aFileWithAnyByteChangedIsIgnored() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        for (int at = 0; at < whole.length; at++) {
            byte[] changed = whole.clone();
            changed[at] ^= 0x40;
            Files.write(file, changed);
            assertThat(agesAt("one")).isEmpty();
        }
    }
}
