package io.ticketing.app.system.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.testing.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs copies of the launchers on stand-ins for other systems, whose JDKs are below the test's directory. */
class LaunchersTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath();

    private final Path directory;
    private final Shell shell;

    LaunchersTest(@TempDir Path temporary) throws Exception {
        directory = temporary.toRealPath();
        shell = new Shell(directory);
        shell.run("mkdir -p .mvn bin usr/bin; cp '%1$s/ticketing' .; cp -R '%1$s/.mvn/bin' '%1$s/.mvn/cache.jvm' .mvn"
                .formatted(ROOT));
        Path finder = directory.resolve(".mvn/bin/find-jdk");
        Files.writeString(
                finder, Files.readString(finder).replaceAll(" (/(usr|opt|Library|home|c)/)", " '" + directory + "'$1"));
        shell.program(".mvn/bin/build-if-needed", "");
        shell.program("javac", "echo 'Unable to locate a Java Runtime.' >&2; exit 1");
    }

    /** Creates a JDK whose {@code java} prints its arguments, and returns its home. */
    private Path jdk(String home, String version) throws Exception {
        Files.createDirectories(directory.resolve(home + "/bin"));
        Files.writeString(directory.resolve(home + "/release"), "JAVA_VERSION=\"" + version + "\"\n");
        shell.program(home + "/bin/javac", "echo javac " + version);
        shell.program(home + "/bin/java", "printf '%s\\n' \"$@\"");
        return directory.resolve(home);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "usr/lib/jvm/java-25-openjdk-amd64",
                "Library/Java/JavaVirtualMachines/openjdk.jdk/Contents/Home",
                "home/Library/Java/JavaVirtualMachines/temurin-25/Contents/Home",
                "opt/homebrew/opt/openjdk@25/libexec/openjdk.jdk/Contents/Home",
                "usr/local/opt/openjdk/libexec/openjdk.jdk/Contents/Home",
                "c/Program Files/Eclipse Adoptium/jdk-25.0.1.8-hotspot"
            })
    void anInstalledJdkIsPreferredToAnOlderJavaHome(String place) throws Exception {
        Path home = jdk(place, "25.0.1");

        assertThat(shell.run("JAVA_HOME='" + jdk("old", "21") + "' .mvn/bin/find-jdk"))
                .isEqualTo(home + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_HOME=$PWD/usr", "PATH=$PWD/usr/bin:$PATH"})
    void applesStubLeadsToTheJdkBehindIt(String variable) throws Exception {
        Path home = jdk("some where", "25");
        shell.program("usr/bin/javac", "[ $1 = -version ] || echo '    java.home = " + home + "' >&2; echo javac 25");

        assertThat(shell.run(variable + " .mvn/bin/find-jdk")).isEqualTo(home + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_HOME=$PWD", "PATH=$PWD/bin:$PATH"})
    void theSystemsLinkToItsDefaultJavacLeadsToTheJdk(String variable) throws Exception {
        Path home = jdk("default", "25");
        Files.createSymbolicLink(directory.resolve("bin/javac"), home.resolve("bin/javac"));

        assertThat(shell.run(variable + " .mvn/bin/find-jdk")).isEqualTo(home + "\n");
    }

    @Test
    void withOnlyAStubTheLauncherExplainsHowToGetAJdk() throws Exception {
        assertThat(shell.run("./ticketing demo; echo $?"))
                .startsWith("ticketing: no JDK 25")
                .endsWith("\n2\n");
    }

    /** Installs a JDK whose training runs execute these commands and leave a line in the file {@code runs}. */
    private void jdkThatTrains(String commands) throws Exception {
        jdk("opt/jdk25", "25");
        shell.run("mkdir -p app/target; touch -t 200001010000 runs app/target/ticketing-cli.jar");
        shell.program("sleep", "");
        shell.program(
                "opt/jdk25/bin/java",
                """
                for last; do :; done
                case "$*" in
                  *AOTMode=record*) echo run >>runs; %s ;;
                  *AOTMode=create*) touch "${last#*=}" ;;
                  *" -version") [ ! -f refuses-options ] ;;
                  *) echo "$@" ;;
                esac
                """
                        .formatted(commands));
    }

    @Test
    void aServerWithoutACacheHasOneMadeBesideItUnlessThatIsTurnedOff() throws Exception {
        jdkThatTrains("true");
        shell.program(".mvn/bin/rehearse", "echo \"$@\" >>runs");

        shell.run("TICKETING_REHEARSE=off ./ticketing serve");
        String server = shell.run("sh -c 'echo $$; exec ./ticketing serve >arguments'");

        assertThat(directory.resolve("arguments")).content().doesNotContain("AOTCache");
        await().untilAsserted(() -> assertThat(directory.resolve("runs")).hasContent("--beside " + server));
    }

    @Test
    void severalNodesMakeOneCacheWhichTheNextStartUses() throws Exception {
        jdkThatTrains("true");

        shell.run("for node in 1 2 3; do .mvn/bin/rehearse --beside $$ & done; wait");

        assertThat(directory.resolve("runs")).hasContent("run");
        assertThat(shell.run("./ticketing serve")).contains("-XX:AOTCache=" + directory + "/app/target/server.aot");
    }

    @Test
    void aCacheComesWithItsOptions() throws Exception {
        jdkThatTrains("true");

        shell.run(".mvn/bin/rehearse server");

        Path options = directory.resolve("app/target/server.aot.jvm");
        assertThat(shell.run("./ticketing serve")).contains("@" + options);
        assertThat(options).hasSameTextualContentAs(directory.resolve(".mvn/cache.jvm"));
    }

    @Test
    void aJavaThatDoesNotKnowTheOptionsGetsItsCacheWithoutThem() throws Exception {
        jdkThatTrains("true");

        shell.run("touch refuses-options; .mvn/bin/rehearse server");

        assertThat(shell.run("./ticketing serve")).contains("-XX:AOTCache=");
        assertThat(directory.resolve("app/target/server.aot.jvm")).isEmptyFile();
    }

    @Test
    void aFailedRunIsNotRepeatedAtTheNextStart() throws Exception {
        jdkThatTrains("exit 1");

        shell.run("for start in 1 2; do .mvn/bin/rehearse --beside $$; done; true");

        assertThat(directory.resolve("runs")).hasContent("run");
    }

    @Test
    void aRunThatIsStoppedLeavesNothingBehindButItsLog() throws Exception {
        jdkThatTrains("kill $PPID; exit 143");

        shell.run(".mvn/bin/rehearse --beside $$; true");

        assertThat(directory.resolve("runs")).hasContent("run");
        assertThat(shell.run("ls app/target").lines()).containsExactly("server.aot.log", "ticketing-cli.jar");
    }

    @Test
    void aServerThatExitsAtOnceMakesNoCache() throws Exception {
        jdkThatTrains("true");

        shell.run(".mvn/bin/rehearse --beside $(sh -c 'echo $$')");

        assertThat(directory.resolve("runs")).isEmptyFile();
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit 1", "touch -t 203701010000 app/target/ticketing-cli.jar"})
    void aCacheIsNotUsedIfItsRunFailedOrTheJarsChangedMeanwhile(String accident) throws Exception {
        jdkThatTrains(accident);

        shell.run(".mvn/bin/rehearse server; rm .mvn/bin/rehearse");

        assertThat(directory.resolve("runs")).hasContent("run");
        assertThat(shell.run("./ticketing serve")).endsWith("Main serve\n").doesNotContain("AOTCache");
    }

    @Test
    void inGitBashJavaGetsOnlyWindowsPaths() throws Exception {
        jdk("c/Program Files/Java/jdk-25", "25");
        shell.program(
                "cygpath", "case $2 in *'*'*) exit 1 ;; /*) echo \"C:/My Clone${2#$PWD}\" ;; *) echo \"$2\" ;; esac");

        assertThat(shell.run("./ticketing demo").lines())
                .containsSequence("-cp", "C:/My Clone/app/target/*;C:/My Clone/app/target/lib/*")
                .contains("@C:/My Clone/.mvn/ticketing.jvm")
                .noneMatch(argument -> argument.contains(directory.toString()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ticketing", "zip-launcher", ".mvn/bin/isolated-java"})
    void onlyAJavaThatIncludesJavaFxGetsTheOptionsForItsModules(String launcher) throws Exception {
        Path home = jdk("runtime", "25");
        shell.program("zip-launcher", Files.readString(ROOT.resolve("installer/zip/ticketing")));
        shell.program("xvfb-run", "shift 5; exec \"$@\"");
        String command = "JAVA_HOME='" + home + "' ./" + launcher + " console";
        assertThat(shell.run(command)).endsWith("console\n").doesNotContain("javafx");

        shell.run("echo 'MODULES=\"java.base javafx.base javafx.graphics\"' >>runtime/release");
        assertThat(shell.run(command)).containsPattern("(?m)^@.*/javafx-modules.jvm$");
    }

    @ParameterizedTest
    @CsvSource({"ticketing, launcher", "installer/zip/ticketing, launcher", "installer/linux/launcher, bin/launcher"})
    void aLauncherSavesTheVariablesThatItsShellMayDrop(String source, String copy) throws Exception {
        Path home = jdk("lib/runtime", "25");
        for (String java : List.of("java", "ticketing")) {
            shell.program("lib/runtime/bin/" + java, "echo \"$_TICKETING_DROPPED\" | base64 -d");
        }
        shell.program(copy, Files.readString(ROOT.resolve(source)));

        for (String command : List.of("acquire", "drill")) {
            assertThat(shell.run("env a.b=c JAVA_HOME='" + home + "' ./" + copy + " " + command))
                    .isEqualTo("a.b=c\0");
        }
    }
}
