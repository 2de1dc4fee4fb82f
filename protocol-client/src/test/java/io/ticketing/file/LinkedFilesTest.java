package io.ticketing.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege there")
class LinkedFilesTest {
    @TempDir
    private Path folder;

    private Path dotfiles;
    private Path target;
    private Path link;

    enum Kind {
        DOCUMENT,
        SETTINGS;

        void write(Path file, String text) throws IOException {
            if (this == DOCUMENT) {
                WholeFile.writeDocument(file, WholeFile.Contents.of(text));
            } else {
                WholeFile.writeWithBackup(file, text.getBytes(StandardCharsets.UTF_8), WholeFile.Readers.AS_USUAL);
            }
        }
    }

    /** The links are relative, and the first lies in a linked directory, where ".." is not what the path suggests. */
    @BeforeEach
    void linkThroughAChain() throws IOException {
        dotfiles = Files.createDirectory(folder.resolve("dotfiles"));
        target = dotfiles.resolve("target");
        Files.createDirectories(folder.resolve("deep/config"));
        Files.createSymbolicLink(folder.resolve("config"), Path.of("deep/config"));
        Files.createSymbolicLink(folder.resolve("deep/between"), Path.of("../dotfiles/target"));
        link = Files.createSymbolicLink(folder.resolve("config/link"), Path.of("../between"));
    }

    @ParameterizedTest
    @EnumSource
    void theTargetIsCreatedAndThenReplacedWithItsPermissions(Kind kind) throws IOException {
        kind.write(link, "first");
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-rw----"));
        kind.write(link, "second");

        assertThat(List.of(link, folder.resolve("deep/between"))).allMatch(Files::isSymbolicLink);
        assertThat(target).hasContent("second");
        assertThat(Files.getPosixFilePermissions(target)).isEqualTo(PosixFilePermissions.fromString("rw-rw----"));
        assertThat(dotfiles.toFile().list()).containsExactly("target");
    }

    @Test
    void aFailedWriteLeavesNothingBehindADanglingLink() {
        assertThatThrownBy(() -> WholeFile.writeDocument(link, out -> {
                    out.write(new byte[100_000]);
                    throw new IOException("full");
                }))
                .hasMessage("full");

        assertThat(dotfiles).isEmptyDirectory();
    }

    @ParameterizedTest
    @EnumSource
    void aTargetsMissingDirectoryIsNotCreatedBecauseItMayBeUnmounted(Kind kind) throws IOException {
        Files.delete(dotfiles);

        assertThatThrownBy(() -> kind.write(link, "new")).isInstanceOf(NoSuchFileException.class);
        assertThat(link).isSymbolicLink();
    }

    @ParameterizedTest
    @EnumSource
    void aLoopIsRefused(Kind kind) throws IOException {
        Files.createSymbolicLink(target, link);

        assertThatThrownBy(() -> kind.write(link, "new")).isInstanceOf(FileSystemException.class);
        assertThat(List.of(link, target)).allMatch(Files::isSymbolicLink);
    }

    @ParameterizedTest
    @EnumSource
    void aReadOnlyTargetIsRefused(Kind kind) throws IOException {
        Files.setPosixFilePermissions(Files.writeString(target, "old"), PosixFilePermissions.fromString("r--r--r--"));

        assertThatThrownBy(() -> kind.write(link, "new")).isInstanceOf(AccessDeniedException.class);
        assertThat(link).isSymbolicLink().hasContent("old");
    }

    @ParameterizedTest
    @EnumSource
    void everyNameOfAFileWithHardLinksGetsTheContent(Kind kind) throws IOException {
        Path other = Files.createLink(dotfiles.resolve("other"), Files.writeString(target, "old and long"));
        kind.write(link, "new");

        assertThat(other).hasContent("new");
        assertThat(dotfiles.toFile().list()).containsExactlyInAnyOrder("target", "other");
    }

    @Test
    void theTargetMayBeOnAnotherFileSystem() throws IOException {
        Path memory = Path.of("/dev/shm");
        assumeTrue(Files.isWritable(memory), "this system has no /dev/shm to stand for another file system");
        Path far = Files.createTempFile(memory, "linked-", "");
        try {
            Files.createSymbolicLink(target, far);
            Kind.SETTINGS.write(link, "new");
            assertThat(far).hasContent("new");
        } finally {
            Files.delete(far);
        }
    }

    @Test
    void theOwnerAndTheGroupStay() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can give a file away");
        Files.writeString(target, "old");
        Files.setAttribute(target, "unix:uid", 4711);
        Files.setAttribute(target, "unix:gid", 4712);
        Kind.DOCUMENT.write(link, "new");

        assertThat(Files.readAttributes(target, "unix:uid,gid").values()).containsExactlyInAnyOrder(4711, 4712);
    }

    @Test
    void theBackupLiesBesideTheLinkAndMayBeALinkItself() throws IOException {
        Path kept = folder.resolve("kept");
        Files.createSymbolicLink(WholeFile.backupOf(link), kept);
        Kind.SETTINGS.write(link, "first");
        Kind.SETTINGS.write(link, "second");

        assertThat(kept).hasContent("first");
    }

    @Test
    void aGroupThatSharesAFileMayWriteItsLock() throws IOException {
        Files.setPosixFilePermissions(Files.createFile(target), PosixFilePermissions.fromString("rw-rw----"));

        FileLinks.openLockOf(link).close();

        assertThat(Files.getPosixFilePermissions(FileLinks.lockOf(link)))
                .isEqualTo(Files.getPosixFilePermissions(target));
    }

    @Test
    void allLinksToAFileShareItsLock() throws IOException {
        Path lock = Files.createFile(FileLinks.lockOf(link));

        assertThat(Files.isSameFile(lock, FileLinks.lockOf(target))).isTrue();
    }
}
