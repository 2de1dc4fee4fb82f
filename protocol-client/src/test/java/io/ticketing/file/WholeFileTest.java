package io.ticketing.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class WholeFileTest {
    @TempDir
    private Path folder;

    @Test
    void aFailedWriteKeepsTheOldContentAndLeavesNoTemporaryFile() throws IOException {
        Path file = Files.writeString(folder.resolve("a"), "before");
        WholeFile.Contents failing = out -> {
            out.write(new byte[100_000]);
            throw new IOException("full");
        };
        assertThatThrownBy(() -> WholeFile.write(file, failing)).hasMessage("full");
        assertThatThrownBy(() -> WholeFile.writeDocument(file, failing)).hasMessage("full");
        assertThat(file).hasContent("before");
        assertThat(folder.toFile().list()).containsExactly("a");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX permissions")
    void aSecretAndItsBackupAreForTheOwnerAlone() throws IOException {
        Path file = folder.resolve("new/secret");
        WholeFile.writeWithBackup(file, new byte[] {'1'}, WholeFile.Readers.OWNER);
        WholeFile.writeWithBackup(file, new byte[] {'2'}, WholeFile.Readers.OWNER);
        assertThat(file).hasContent("2");
        assertThat(WholeFile.backupOf(file)).hasContent("1");
        assertThat(List.of(permissions(file), permissions(WholeFile.backupOf(file))))
                .containsOnly("rw-------");
    }

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
