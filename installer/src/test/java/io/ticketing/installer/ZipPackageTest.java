package io.ticketing.installer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xml.sax.InputSource;

/**
 * Builds archives from a fake build directory, and runs their real launchers. The fake "java" prints its arguments and
 * exits with code 7.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "It needs links, permissions and a shell.")
class ZipPackageTest {
    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void build() throws IOException {
        directory = directory.toRealPath();
        for (String name : List.of("version", "icons/ticketing.icns", "share/doc/ticketing/manual/index.html")) {
            file("installer/target/" + name, "1.2");
        }
        file("LICENSE", "");
        file("installer/target/share/doc/ticketing/third-party.txt", "");
        for (String name : List.of("resources/launcher/jvm-options", "resources/launcher/launch.sh")) {
            file(name, Files.readString(Path.of("..", name)));
        }
        try (Stream<Path> templates = Files.list(Path.of("zip"))) {
            for (Path template : templates.toList()) {
                file("installer/" + template, Files.readString(template));
            }
        }
        jar("jars", "javafx-graphics-25-host.jar", "libglass.so");
        jar("javafx", "javafx-graphics-25-target.jar", "glass.dll");
    }

    @Test
    void theWindowsArchiveHasItsJavaFxTheManualAndLaunchersWithCrLf() throws Exception {
        Path top = unpacked("windows-arm64", Optional.empty());
        assertThat(top.toFile().list())
                .containsOnly("ticketing.cmd", "ticketing-console.cmd", "lib", "manual", "LICENSE", "third-party.txt");
        assertThat(top.resolve("lib").toFile().list())
                .containsOnly(
                        "javafx-graphics-25-target.jar", "glass.dll", "jvm-options", "launch.sh", "find-java.cmd");
        assertThat(top.resolve("lib/find-java.cmd")).content().contains("\r\n").doesNotContainPattern("[^\r]\n");
    }

    @Test
    void aMissingJavaFxModuleIsReported() throws Exception {
        jar("jars", "javafx-web-25-host.jar", "libweb.so");
        assertThatIOException()
                .isThrownBy(() -> unpacked("linux-x64", Optional.empty()))
                .withMessageContaining("javafx-web");
    }

    @Test
    void theMacAppWorksWhenMovedAndShowsAFailedStartInADialog() throws Exception {
        jdk("jdk/Contents/Home", "25.0.1", "aarch64", "lib/libjava.dylib");
        Path top = unpacked("macos-aarch64", Optional.of(directory.resolve("jdk")));
        assertThat(run(top.resolve("ticketing"), "keys")).endsWith("keys", "exit 7");

        Path app = Files.move(top.resolve("Ticketing.app"), directory.resolve("My Locks.app"));
        file("bin/osascript", "#!/bin/sh\necho dialog");
        assertThat(app.resolve("Contents/Resources").resolve(plistValue(app, "CFBundleIconFile")))
                .isRegularFile();
        assertThat(run(app.resolve("Contents/MacOS").resolve(plistValue(app, "CFBundleExecutable"))))
                .startsWith(app + "/Contents/Resources/runtime/bin/java")
                .endsWith("io.ticketing.app.boot.Main", "console", "dialog", "exit 7");
    }

    @Test
    void aLinkToTheLauncherPassesArgumentsUnchangedToTheBundledJava() throws Exception {
        Path jdk =
                jdk("jdk", "25", "x86_64", "lib/libjava.so", "lib/jspawnhelper", "lib/src.zip", "lib/security/cacerts");
        Path top = unpacked("linux-x64", Optional.of(jdk));
        assertThat(top.resolve("runtime/lib").toFile().list()).containsOnly("libjava.so", "jspawnhelper");
        assertThat(top.resolve("runtime/lib/jspawnhelper")).isExecutable();
        assertThat(run(Files.createSymbolicLink(directory.resolve("link"), top.resolve("ticketing")), "a b", "*"))
                .startsWith(top + "/runtime/bin/java")
                .endsWith(
                        top + "/lib/javafx-graphics-25-target.jar", "io.ticketing.app.boot.Main", "a b", "*", "exit 7");
    }

    @ParameterizedTest
    @CsvSource({"25.0.1, aarch64, java-home/", "26, aarch64, java-home/", "21.0.4, aarch64, ''", "25.0.1, x86_64, ''"})
    void withoutABundledRuntimeASuitableJavaHomeIsPreferredToThePath(
            String version, String processor, String expectedHome) throws Exception {
        jdk("java-home", version, processor);
        jdk(".", "25", "aarch64");
        assertThat(run(unpacked("linux-aarch64", Optional.empty()).resolve("ticketing")))
                .startsWith(directory + "/" + expectedHome + "bin/java");
    }

    @Test
    void withoutASuitableJavaTheLauncherExplainsHowToGetOne() throws Exception {
        String foreign = Platform.current().processor() == Platform.Processor.X64 ? "linux-aarch64" : "linux-x64";
        assertThat(String.join("\n", run(unpacked(foreign, Optional.empty()).resolve("ticketing"))))
                .contains("no Java 25 or newer for " + foreign, "apt install")
                .endsWith("exit 2");
    }

    @ParameterizedTest
    @CsvSource({
        "21.0.4, x86_64, bin/java.exe, is Java 21.0.4",
        "25, x86_64, lib/libjava.so, another operating system",
        "25, aarch64, bin/java.exe, the processor aarch64"
    })
    void aRuntimeThatWouldNotRunIsRefused(String version, String processor, String file, String reason)
            throws Exception {
        Path jdk = jdk("jdk", version, processor, file);
        assertThatIOException()
                .isThrownBy(() -> unpacked("windows-x64", Optional.of(jdk)))
                .withMessageContaining(reason);
    }

    private static String plistValue(Path app, String key) throws XPathExpressionException {
        InputSource list =
                new InputSource(app.resolve("Contents/Info.plist").toUri().toString());
        return XPathFactory.newInstance().newXPath().evaluate("//key[.='" + key + "']/following-sibling::string", list);
    }

    private Path unpacked(String platform, Optional<Path> jdk) throws IOException {
        Path zip = new ZipPackage(directory, platform).write(jdk);
        try (FileSystem inside = FileSystems.newFileSystem(zip, Map.of("enablePosixFileAttributes", true));
                Stream<Path> entries = Files.walk(inside.getPath("/"))) {
            for (Path entry : entries.filter(Files::isRegularFile).toList()) {
                Path file = Files.write(file("my programs" + entry, ""), Files.readAllBytes(entry));
                Files.setPosixFilePermissions(file, Files.getPosixFilePermissions(entry));
            }
        }
        return directory.resolve("my programs/ticketing-1.2");
    }

    private List<String> run(Path launcher, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(launcher.toString()).redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        builder.environment().put("JAVA_HOME", directory + "/java-home");
        builder.environment().put("PATH", directory + "/bin:" + System.getenv("PATH"));
        Process process = builder.start();
        return (new String(process.getInputStream().readAllBytes(), UTF_8) + "exit " + process.waitFor())
                .lines()
                .toList();
    }

    private Path jdk(String home, String version, String processor, String... files) throws IOException {
        file(home + "/release", "JAVA_VERSION=\"%s\"\nOS_ARCH=\"%s\"\n".formatted(version, processor));
        file(home + "/bin/java", "#!/bin/sh\nprintf '%s\\n' \"$0\" \"$@\"\nexit 7");
        for (String name : files) {
            file(home + "/" + name, "");
        }
        return directory.resolve(home);
    }

    private void jar(String subdirectory, String name, String entry) throws IOException {
        Path jar = Files.createDirectories(directory.resolve("installer/target/" + subdirectory))
                .resolve(name);
        try (FileSystem inside = FileSystems.newFileSystem(jar, Map.of("create", true))) {
            Files.createFile(inside.getPath(entry));
        }
    }

    private Path file(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolve("..").normalize());
        return Files.setPosixFilePermissions(
                Files.writeString(file, text), PosixFilePermissions.fromString("rwx------"));
    }
}
