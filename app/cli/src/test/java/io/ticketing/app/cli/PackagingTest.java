package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.ConsoleApp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the commands, flags, variables and paths in the service files really exist. */
class PackagingTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final String PROGRAM = "/opt/ticketing/bin/ticketing ";

    private static List<String> lines(String file) throws IOException {
        return Files.readAllLines(ROOT.resolve(file)).stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private static String after(List<String> lines, String start) {
        return lines.stream()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No line starts with " + start));
    }

    private static void parse(String arguments) {
        CommandLines.describe().parseArgs(arguments.split(" "));
    }

    @Test
    void theUnitStartsACommandThatThereIs() throws Exception {
        List<String> unit = lines("installer/systemd/ticketing.service");
        parse(after(unit, "ExecStart=" + PROGRAM));
        assertThat(unit)
                .contains("Type=exec", "DynamicUser=yes", "NoNewPrivileges=yes", "ProtectSystem=strict")
                .contains("RestartPreventExitStatus=" + ExitCode.USAGE.number())
                .doesNotContain("Type=notify");
    }

    @Test
    void theVariablesOfTheUnitAndItsEnvironmentFileAreDocumented() throws Exception {
        String docs = Files.readString(ROOT.resolve("docs/configuration.md"));
        List<String> set = lines("installer/systemd/ticketing.env").stream()
                .filter(line -> line.startsWith("#TICKETING_"))
                .toList();
        assertThat(set).isNotEmpty();
        assertThat(set).allSatisfy(line -> assertThat(docs).contains(line.substring(1, line.indexOf('='))));
        assertThat(docs).contains("TICKETING_CLIENT_TOKEN_FILE").contains("TICKETING_LOG_FORMAT");
    }

    @Test
    void theContainerCopiesWhatTheInstallerMakesAndRunsItAsNobody() throws Exception {
        List<String> file = lines("installer/container/Containerfile");
        String installer = Files.readString(ROOT.resolve("installer/pom.xml"));
        assertThat(after(file, "COPY ")).isEqualTo("installer/target/dist/ticketing /opt/ticketing");
        assertThat(installer).contains("<name>ticketing</name>", "${project.build.directory}/dist");
        assertThat(after(file, "USER ")).isEqualTo("10001:10001");
        assertThat(after(file, "ENTRYPOINT ")).isEqualTo("[\"" + PROGRAM.strip() + "\"]");
        parse(after(file, "CMD ").replaceAll("[\\[\\]\"]", ""));
        assertThat(after(file, "VOLUME ")).isEqualTo("/var/lib/ticketing");
    }

    @Test
    void theContainerHasAPinnedBaseTheProgramsVersionAndItsHealthCheck() throws Exception {
        List<String> file = lines("installer/container/Containerfile");
        String version = after(lines("installer/pom.xml"), "<version>").replace("</version>", "");
        assertThat(after(file, "FROM ")).matches(".+@sha256:[0-9a-f]{64}");
        assertThat(after(file, "org.opencontainers.image.version=")).startsWith('"' + version + '"');
        assertThat(after(file, "HEALTHCHECK ")).endsWith("[\"ticketing-ready\"]");
        assertThat(file)
                .contains("COPY installer/container/ticketing-ready /usr/local/bin/", "TICKETING_METRICS=9464 \\");
    }

    @Test
    void theMenuEntryStartsTheConsoleWithALinkOrWithout() throws Exception {
        List<String> entry = lines("installer/linux/ticketing.desktop");
        String command = after(entry, "Exec=ticketing ");
        parse(command.replace(" %u", ""));
        parse(command.replace("%u", "ticketing://db7:5225"));
        assertThat(after(entry, "MimeType=")).isEqualTo("x-scheme-handler/ticketing;");
        assertThat(after(entry, "StartupWMClass=")).isEqualTo(ConsoleApp.class.getName());
    }

    @Test
    void recordingsAreKnownByWhatTheyBeginWith() throws Exception {
        List<String> type = lines("installer/linux/ticketing-mime.xml");
        assertThat(type).contains("<match type=\"string\" offset=\"0\" value=\"TCKTREC\\n\"/>");
        List<String> entry = lines("installer/linux/ticketing-recording.desktop");
        assertThat(after(entry, "MimeType=")).isEqualTo("application/x-ticketing-recording;");
        assertThat(after(entry, "Exec=")).isEqualTo("ticketing console %f");
        parse("console monday.rec");
    }

    @Test
    void everyKindOfPackageHasWhatBuildsIt() throws Exception {
        String script = Files.readString(ROOT.resolve("package"));
        assertThat(script).contains("image | deb | rpm | dmg | msi)");
        assertThat(List.of("deb", "rpm", "dmg", "msi")).allSatisfy(kind -> assertThat(
                        ROOT.resolve("installer").resolve(kind).resolve("build"))
                .isExecutable());
    }
}
