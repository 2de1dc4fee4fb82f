package io.ticketing.app.system.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.CommandLines;
import io.ticketing.app.cli.servers.ServeCommand;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.cli.testing.Shell;
import io.ticketing.app.console.ConsoleApp;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.secret.SecretName;
import io.ticketing.server.TicketingServer;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Element;

/**
 * Runs the {@code package} script and the commands in the systemd unit and the container file, and checks the desktop files
 * against the program. {@code installer/smoke-test} tests a real package, and {@code .ci/deployment} a real image.
 */
class PackagingTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final String PROGRAM = "/opt/ticketing/bin/ticketing";
    private static final String LOOPBACK_ONLY = " --listen 0.3=127.0.0.1:0 --observer 127.0.0.1:0";

    @TempDir
    private Path folder;

    /** Returns the lines of a file, in which a line that ends with a backslash is joined with the next one. */
    private static List<String> lines(String file) throws IOException {
        return Files.readString(ROOT.resolve(file))
                .replaceAll("\\\\\\R\\s*", "")
                .lines()
                .toList();
    }

    private static String after(List<String> lines, String start) {
        return lines.stream()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No line starts with " + start));
    }

    /** Converts the JSON array at the end of a container instruction into a shell command. */
    private static String command(List<String> containerFile, String instruction) {
        return after(containerFile, instruction).replaceAll(".*\\[|[\\]\",]", "");
    }

    private static void parse(String arguments) {
        CommandLines.describe().parseArgs(arguments.split(" "));
    }

    @Test
    @Tag("slow")
    void theUnitsCommandAcceptsTheSampleConfigurationAndIsNotRestartedForAWrongOne() throws Exception {
        List<String> unit = lines("installer/systemd/ticketing.service");
        String command =
                "ticketing" + after(unit, "ExecStart=" + PROGRAM).replace("/etc/ticketing/", "") + LOOPBACK_ONLY;
        Shell shell = new Shell(folder);

        Files.copy(ROOT.resolve("installer/linux/server.yaml"), folder.resolve("server.yaml"));
        assertThat(shell.run(command + " --check; echo exit $?")).endsWith("exit 0\n");

        Files.writeString(folder.resolve("server.yaml"), "keep-locks: perhaps\n");
        assertThat(shell.run(command + "; echo exit $?"))
                .contains("perhaps")
                .endsWith("exit " + after(unit, "RestartPreventExitStatus=") + "\n");
    }

    @Test
    void theVariablesOfTheUnitAndItsEnvironmentFileAreDocumented() throws Exception {
        List<String> variables = Stream.concat(
                        lines("installer/systemd/ticketing.env").stream(),
                        lines("installer/systemd/ticketing.service").stream())
                .filter(line -> line.matches("(#|Environment=)TICKETING_\\w+=.*"))
                .map(line -> line.replaceAll(".*(TICKETING_\\w+)=.*", "$1"))
                .toList();

        assertThat(variables).isNotEmpty();
        assertThat(ROOT.resolve("docs/configuration.md")).content().contains(variables);
    }

    @ParameterizedTest
    @CsvSource({
        "production.md, 1. Prepare|2. Start the nodes, ticketing",
        "production.md, 1. Prepare|3. Start the monitor, ticketing-monitor",
        "service.md, systemd|The monitor, ticketing",
        "service.md, systemd|The monitor, ticketing-monitor"
    })
    void theManualsStepsGiveEachUnitTheMonitorTokenAndEveryFileThatItLoads(String page, String headings, String unit)
            throws Exception {
        Shell shell = new Shell(folder);
        shell.needs("openssl");
        String manual = Files.readString(ROOT.resolve("docs").resolve(page));
        String steps = Stream.of(headings.split("\\|"))
                .map(heading -> manual.substring(manual.indexOf("# " + heading)).split("```(sh)?", 3)[1])
                .flatMap(String::lines)
                .filter(line -> !line.matches("(\\./package|apt|systemctl|.*~/ticketing-setup)\\b.*"))
                .collect(Collectors.joining("\n"))
                .replace("/usr/share/doc/ticketing/examples/server.yaml", ROOT + "/installer/linux/server.yaml")
                .replace("/usr/share/doc/ticketing/examples", ROOT + "/installer/systemd")
                .replace(" /etc/", " etc/");

        String credentials = shell.run("set -e\n" + steps + "\nsed -n 's|^LoadCredential=.*:/||p' etc/systemd/system/"
                + unit + ".service.d/*");

        assertThat(credentials.lines())
                .contains("etc/ticketing/monitor-token")
                .allSatisfy(file -> assertThat(folder.resolve(file)).isNotEmptyFile());
        assertThat(folder.resolve(page.equals("service.md") ? "etc/ticketing/server.yaml" : "server.yaml"))
                .content()
                .containsPattern("(?m)^  dir: /var/lib/ticketing/history");
    }

    /** These files replace those of an existing setup, which has no monitor token. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kubernetes/stateful-set.yaml | key: monitor-token, optional: true
            kubernetes/monitor.yaml      | key: monitor-token, optional: true
            compose/compose.yaml         | ${TICKETING_MONITOR_TOKEN:-}
            """)
    void theContainersGetAMonitorTokenOnlyIfThereIsOne(String file, String optional) throws Exception {
        assertThat(ROOT.resolve("installer").resolve(file))
                .content()
                .contains(SecretName.MONITOR_TOKEN.variable(), optional)
                .doesNotContain(SecretName.MONITOR_TOKEN.fileVariable(), SecretName.MONITOR_TOKEN.fileOption());
    }

    @Test
    @Tag("slow")
    void theContainersCommandBecomesHealthyAndKeepsItsLocksAndAuditFileInTheVolume() throws Exception {
        List<String> file = lines("installer/container/Containerfile");
        // The server gets a free loopback port, and the test's directory instead of the container's root.
        String environment = "export "
                + after(file, "ENV ")
                        .replace("=/", "=" + folder + "/")
                        .replace("0.0.0.0", "127.0.0.1")
                        .replaceAll(
                                "(TICKETING_METRICS=)\\d+",
                                "$1" + TestPorts.next().port())
                + "\n";
        String healthCheck = environment + "'"
                + ROOT.resolve("installer/container").resolve(command(file, "HEALTHCHECK ")) + "'; echo exit $?";
        Shell shell = new Shell(folder);
        String client = "127.0.0.1:" + TestPorts.next().port();
        Shell probe = new Shell(Files.createDirectory(folder.resolve("probe")));
        assertThat(probe.run(healthCheck)).endsWith("exit 1\n");

        Process server = shell.start(environment
                + command(file, "ENTRYPOINT ").replace(PROGRAM, "exec ticketing ")
                + command(file, "CMD ")
                + " --observer off --listen 0.3=" + client);
        try {
            await().untilAsserted(() ->
                    assertThat(probe.run(healthCheck)).as("%s", shell.output()).isEqualTo("exit 0\n"));
            Path volume = Path.of(folder + after(file, "VOLUME "));
            assertThat(volume.resolve("single")).isNotEmptyDirectory();
            probe.run(environment + "ticketing acquire job --server " + client + " -- true");
            assertThat(volume.resolve("audit.jsonl")).content().contains("job");
        } finally {
            Shell.kill(server);
            server.waitFor();
        }
    }

    @Test
    void theContainerRunsAsTheUnprivilegedOwnerOfItsVolume() throws Exception {
        List<String> file = lines("installer/container/Containerfile");
        String user = after(file, "USER ");

        assertThat(user).matches("[1-9]\\d*:[1-9]\\d*");
        assertThat(after(file, "RUN ")).contains("chown " + user + " " + after(file, "VOLUME "));
    }

    @Test
    void theContainerHasAPinnedBaseAndTheProgramsVersion() throws Exception {
        List<String> file = lines("installer/container/Containerfile");
        String version = firstElement("pom.xml", "version").getTextContent();

        assertThat(after(file, "FROM ")).matches(".+@sha256:[0-9a-f]{64}");
        assertThat(after(file, "LABEL ")).contains("org.opencontainers.image.version=\"" + version + '"');
    }

    @Test
    void theManifestsNameTheImageOfThisVersion() throws Exception {
        assertThat(after(lines("installer/kubernetes/kustomization.yaml"), "    newTag: "))
                .isEqualTo(firstElement("pom.xml", "version").getTextContent());
    }

    @ParameterizedTest
    @CsvSource({
        "installer/systemd/ticketing.service, TimeoutStopSec=",
        "installer/kubernetes/stateful-set.yaml, terminationGracePeriodSeconds:",
        "installer/compose/compose.yaml, stop_grace_period:",
        "docs/containers.md, --stop-timeout"
    })
    void aServiceManagerWaitsLongerThanTheServerTakesToStop(String file, String setting) throws Exception {
        assertThat(Pattern.compile(setting + " ?(\\d+)")
                        .matcher(Files.readString(ROOT.resolve(file)))
                        .results()
                        .map(match -> Duration.ofSeconds(Long.parseLong(match.group(1)))))
                .singleElement()
                .satisfies(timeout -> assertThat(timeout).isGreaterThan(ServeCommand.STOP_TIMEOUT));
    }

    @Test
    void theRpmContainsTheLicencesAsLicenceFiles() throws Exception {
        Shell shell = new Shell(folder);
        shell.needs("rpmbuild");

        String licences = shell.run("""
                mkdir -p installer/target/dist/ticketing
                cp -R '%1$s/installer/linux' '%1$s/installer/rpm' '%1$s/installer/systemd' installer
                cp '%1$s/LICENSE' .
                for file in doc/ticketing/third-party.txt man/man1/ticketing.1 bash-completion/completions/ticketing \\
                    zsh/vendor-completions/_ticketing icons/hicolor/scalable/apps/ticketing.svg; do
                  install -D -m 644 /dev/null installer/target/share/$file
                done
                echo 1.0 > installer/target/version
                rpm --dbpath "$PWD/rpmdb" --query --licensefiles --package "$(installer/rpm/build)"
                """.formatted(ROOT));

        assertThat(licences.lines())
                .contains("/usr/share/licenses/ticketing/LICENSE", "/usr/share/licenses/ticketing/third-party.txt");
    }

    @Test
    void theMenuEntryStartsTheConsoleWithOrWithoutALink() throws Exception {
        List<String> entry = lines("installer/linux/ticketing.desktop");
        String command = after(entry, "Exec=ticketing ");
        String scheme = after(entry, "MimeType=x-scheme-handler/").replace(";", "");

        parse(command.replace(" %u", ""));
        parse(command.replace("%u", scheme + "://db7:5225"));
        assertThat(scheme).isEqualTo("ticketing");
        assertThat(after(entry, "StartupWMClass=")).isEqualTo(ConsoleApp.class.getName());
    }

    @Test
    @Tag("slow")
    void theDesktopRecognizesANewRecordingAndOpensItInTheConsole() throws Exception {
        Path recording = folder.resolve("monday.rec");
        try (TicketingServer server = Servers.start()) {
            new RunningCommand(
                            "record",
                            "--server=" + server.addresses().getFirst().address(),
                            "--observer=" + server.observerAddress().orElseThrow(),
                            "--seconds=1",
                            recording.toString())
                    .assertExitCode(0);
        }
        String types = "installer/linux/ticketing-mime.xml";
        Element magic = firstElement(types, "match");
        List<String> entry = lines("installer/linux/ticketing-recording.desktop");

        assertThat(Files.readString(recording, StandardCharsets.ISO_8859_1)
                        .substring(Integer.parseInt(magic.getAttribute("offset"))))
                .startsWith(magic.getAttribute("value").translateEscapes());
        assertThat(after(entry, "MimeType="))
                .isEqualTo(firstElement(types, "mime-type").getAttribute("type") + ";");
        parse(after(entry, "Exec=ticketing ").replace("%f", "monday.rec"));
    }

    private static Element firstElement(String file, String tag) throws Exception {
        return (Element) DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(ROOT.resolve(file).toFile())
                .getElementsByTagName(tag)
                .item(0);
    }

    @ParameterizedTest
    @CsvSource({
        "deb, built deb",
        "rpm, built rpm",
        "dmg, built dmg",
        "msi, built msi",
        "zip --for linux-x64 --for macos-x64, built zip linux-x64|built zip macos-x64"
    })
    void thePackageScriptRunsMavenAndThenTheBuilderOfThatKind(String arguments, String expected) throws Exception {
        String output = fakeCheckout().run("./package " + arguments + "; echo exit $?");

        assertThat(steps(output)).isEqualTo("built program|" + expected + "|exit 0");
    }

    @ParameterizedTest
    @CsvSource({"image, Linux, ticketing", "msi, MINGW64_NT, ticketing", "dmg, Darwin, ticketing.app/Contents/Resources"
    })
    void aPackageThatIsOnlyTheProgramFolderHasTheLicences(String kind, String system, String place) throws Exception {
        Shell shell = fakeCheckout();
        shell.program("uname", "echo " + system);
        shell.run("./package " + kind);

        assertThat(folder.resolve("installer/target/dist/" + place).toFile().list())
                .contains("LICENSE", "third-party.txt");
    }

    @Test
    void theContainerCopiesTheImageThatThePackageScriptBuilds() throws Exception {
        String source =
                after(lines("installer/container/Containerfile"), "COPY ").split(" ", 2)[0];

        assertThat(fakeCheckout().run("./package image"))
                .endsWith(folder.toRealPath().resolve(source).getParent() + "\n");
    }

    @ParameterizedTest
    @CsvSource({"tar, tar", "deb --for linux-x64, --for", "zip --for amiga, amiga"})
    void thePackageScriptRejectsAWrongArgumentBeforeItBuilds(String arguments, String wrong) throws Exception {
        String output = fakeCheckout().run("./package " + arguments + "; echo exit $?");

        assertThat(output).contains('"' + wrong + '"');
        assertThat(steps(output)).isEqualTo("exit 2");
    }

    @Test
    void thePackageScriptStopsWhenMavenFails() throws Exception {
        Shell shell = fakeCheckout();
        shell.program("mvnw", "mkdir -p installer/target/share/doc/ticketing; exit 1");

        assertThat(steps(shell.run("./package deb; echo exit $?"))).isEqualTo("exit 2");
    }

    private static String steps(String output) {
        return output.lines().filter(line -> line.matches("(built|exit) .*")).collect(Collectors.joining("|"));
    }

    /** Creates a checkout with the real {@code package} script and sample files, whose slow tools only print that they ran. */
    private Shell fakeCheckout() throws IOException, InterruptedException {
        Shell shell = new Shell(folder);
        shell.run("""
                mkdir -p .mvn/bin docs installer resources manual/target/site
                cp '%1$s/package' '%1$s/LICENSE' '%1$s/CHANGELOG.md' .
                cp '%1$s'/docs/*.md docs
                cp -R '%1$s/resources/monitoring' '%1$s/resources/launcher' resources
                cp -R '%1$s/installer/linux' installer
                """.formatted(ROOT));
        shell.program("mvnw", """
                cd installer && mkdir -p target && cd target
                mkdir -p share/doc/ticketing dist/ticketing/bin dist/ticketing/lib/app dist/ticketing/lib/runtime/bin
                mkdir -p dist/ticketing.app/Contents/Resources
                touch share/doc/ticketing/third-party.txt dist/ticketing/lib/runtime/bin/java
                echo built program
                """);
        for (String tool : List.of(
                ".mvn/bin/find-jdk",
                ".mvn/bin/install-test-display",
                ".mvn/bin/rehearse",
                "docs/build",
                "dpkg-deb",
                "rpmbuild",
                "codesign",
                "wix")) {
            shell.program(tool, "");
        }
        for (String kind : List.of("deb", "rpm", "dmg", "msi", "zip")) {
            String builder = "installer/" + kind + "/build";
            assertThat(ROOT.resolve(builder)).isExecutable();
            Files.createDirectory(folder.resolve("installer").resolve(kind));
            shell.program(builder, "echo built " + kind + " \"$@\"");
        }
        return shell;
    }
}
