package io.ticketing.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibrariesTest {
    @TempDir
    private Path directory = Path.of("");

    private Path jar(String name, String... entries) throws IOException {
        Path jar = directory.resolve(name);
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream out = new JarOutputStream(file)) {
            for (String entry : entries) {
                out.putNextEntry(new JarEntry(entry));
                out.write(entry.getBytes(StandardCharsets.UTF_8));
            }
        }
        return jar;
    }

    private static List<String> entries(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            return file.stream().map(ZipEntry::getName).toList();
        }
    }

    private void extract() throws IOException {
        new NativeLibraries(directory, Platform.of("Linux", "amd64")).extract();
    }

    @Test
    void topLevelLibrariesAreMovedNextToTheJar() throws Exception {
        Path jar = jar("toolkit.jar", "libglass.so", "a/Some.class");
        extract();
        assertThat(entries(jar)).containsExactly("a/Some.class");
        assertThat(directory.resolve("libglass.so")).hasContent("libglass.so");
    }

    @Test
    void onlyLibrariesForOtherPlatformsAreDeleted() throws Exception {
        Path jar = jar("net.jar", "n/lib_linux_x86_64.so", "n/lib_osx_x86_64.jnilib", "n/lib_windows_x86_64.dll");
        extract();
        assertThat(entries(jar)).containsExactly("n/lib_linux_x86_64.so");
    }

    @Test
    void aJarWithoutNativeLibrariesIsUnchanged() throws Exception {
        Path jar = jar("plain.jar", "a/Some.class");
        byte[] before = Files.readAllBytes(jar);
        extract();
        assertThat(Files.readAllBytes(jar)).isEqualTo(before);
    }
}
