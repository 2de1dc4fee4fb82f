package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskMonitorTest {
    @Test
    void theReserveFileIsDeletedForAVoteOnAFullDiskAndRecreatedWhenSpaceIsFree(@TempDir Path directory)
            throws IOException {
        NodeFiles files = new NodeFiles(directory);
        AtomicLong free = new AtomicLong(1L << 30);
        DiskMonitor disk = new DiskMonitor(files, free::get, () -> 0);
        disk.measure(() -> true);
        assertThat(files.reserve()).hasSize(4 << 20);

        free.set(0);
        disk.checkWritable();
        free.set(4 << 20);
        disk.measure(() -> true);
        assertThat(files.reserve()).doesNotExist();

        free.set(1L << 30);
        disk.measure(() -> true);
        assertThat(files.reserve()).exists();
    }

    @Test
    void aDiskThatHangsBeforeTheFlushIsReportedToo(@TempDir Path directory) {
        AtomicLong now = new AtomicLong();
        DiskMonitor disk = new DiskMonitor(new NodeFiles(directory), () -> 4 << 20, now::get);

        disk.measure(() -> {
            now.set(40_000_000_000L);
            assertThat(disk.state().figures().getFlushMillis()).isEqualTo(40_000);
            return true;
        });

        assertThat(disk.state().flushNanos()).isZero();
        assertThat(disk.state().isSlow()).isFalse();
    }
}
