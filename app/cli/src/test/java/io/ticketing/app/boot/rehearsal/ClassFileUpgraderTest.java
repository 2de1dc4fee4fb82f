package io.ticketing.app.boot.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.classfile.ClassFile;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ClassFileUpgraderTest {
    private Path jar;

    @BeforeEach
    void raiseACopyOfPicocli(@TempDir Path folder) throws Exception {
        Path published = Path.of(CommandLine.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        jar = Files.copy(published, folder.resolve(published.getFileName()));
        ClassFileUpgrader.main(new String[] {folder.toString()});
    }

    @Test
    void everyClassPassesTheJava8VerifierAndTheJarContainsAChangeNotice() throws Exception {
        try (FileSystem inside = FileSystems.newFileSystem(jar);
                Stream<Path> classes = Files.list(inside.getPath("picocli"))) {
            assertThat(classes).hasSizeGreaterThan(200).allSatisfy(file -> {
                assertThat(ClassFile.of().parse(file).majorVersion()).isEqualTo(52);
                assertThat(ClassFile.of().verify(file)).isEmpty();
            });
            assertThat(inside.getPath("NOTICE-changes.txt")).content().startsWith("Changed for Ticketing");
        }
    }

    @Test
    void theNextBuildLeavesTheJarAlone() throws Exception {
        FileTime longAgo = FileTime.fromMillis(1_000_000_000_000L);
        Files.setLastModifiedTime(jar, longAgo);

        ClassFileUpgrader.upgradeJar(jar);

        assertThat(Files.getLastModifiedTime(jar)).isEqualTo(longAgo);
    }
}
