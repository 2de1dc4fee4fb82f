package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskTest {
    @Test
    void theReserveIsGivenUpForAVoteOnAFullDiskAndLaidOutAgainWhenThereIsRoom(@TempDir Path directory)
            throws IOException {
        NodeFiles files = new NodeFiles(directory);
        AtomicLong free = new AtomicLong(1L << 30);
        Disk disk = new Disk(files, free::get, () -> 0);
        disk.measure();
        assertThat(files.reserve()).hasSize(4 << 20);

        free.set(0);
        disk.checkRoom();
        free.set(4 << 20);
        disk.measure();
        assertThat(files.reserve()).doesNotExist();

        free.set(1L << 30);
        disk.measure();
        assertThat(files.reserve()).exists();
    }
}
