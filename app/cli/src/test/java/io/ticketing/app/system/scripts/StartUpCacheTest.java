package io.ticketing.app.system.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.testing.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks when a start-up cache is made and used. The fake Java adds a line to the file {@code runs} for each training run. */
class StartUpCacheTest {
    private static final String BESIDE = ".mvn/bin/rehearse --beside $$ server";

    private final Shell shell;
    private final Path runs;
    private final Path build;

    StartUpCacheTest(@TempDir Path temporary) throws Exception {
        FakeClone clone = new FakeClone(temporary);
        shell = clone.shell;
        runs = clone.directory.resolve("runs");
        clone.jdk("opt/jdk25", "25");
        build = clone.build();
        shell.run("touch runs");
        shell.program("sleep", "");
        train("true");
    }

    private void train(String commands) throws Exception {
        shell.program("opt/jdk25/bin/java", """
                for last; do :; done
                case "$*" in
                  *AOTMode=record*) echo $last >>runs; %s ;;
                  *AOTMode=create*) echo "$@" >"${last#*=}" ;;
                  *DelayFactor*" -version") [ ! -f refuses-options ] ;;
                  *) echo "$@" ;;
                esac
                """.formatted(commands));
    }

    private String serve(String variables) throws Exception {
        return shell.run(variables + " TICKETING_REHEARSE=off ./ticketing serve");
    }

    @Test
    void aServerWithoutACacheHasOneMadeBesideItUnlessThatIsTurnedOff() throws Exception {
        shell.program(".mvn/bin/rehearse", "shift 3; echo \"$@\" >>runs");

        serve("");
        String server = shell.run("sh -c 'echo $$; exec ./ticketing serve >arguments'");

        await().untilAsserted(() -> assertThat(runs).hasContent("--beside " + server.strip() + " server"));
    }

    @Test
    void aDrillWaitsForTheCacheAndRunsWithoutOneIfThatFails() throws Exception {
        train("echo the reason; exit 1");
        assertThat(shell.run("./ticketing drill")).hasLineCount(1).endsWith("Main drill\n");

        train("true");
        assertThat(shell.run("./ticketing drill")).hasLineCount(1).contains("server.aot");
    }

    @Test
    void severalNodesMakeOneCacheWhichTheNextStartUses() throws Exception {
        shell.run("for node in 1 2 3; do " + BESIDE + " & done; wait");

        assertThat(runs).hasContent("server");
        assertThat(serve("")).contains("-XX:Tier0ProfileDelayFactor=10", "-XX:AOTCache=" + build.resolve("server.aot"));
    }

    @Test
    void eachGroupOfCommandsHasACacheWithoutMachineCode() throws Exception {
        shell.program(".mvn/bin/isolated", "exec \"$@\"");

        shell.run(".mvn/bin/rehearse; .mvn/bin/rehearse");

        assertThat(runs).hasContent("server\nshort-commands\nconsole");
        assertThat(shell.run("./ticketing keys")).contains("-XX:AOTCache=" + build.resolve("short-commands.aot"));
        assertThat(shell.run("./ticketing demo")).contains("-XX:AOTCache=" + build.resolve("console.aot"));
        assertThat(shell.run("./ticketing diagnose")).contains("-XX:AOTCache=" + build.resolve("console.aot"));
        assertThat(build.resolve("server.aot")).content().contains("-XX:-AOTAdapterCaching");
    }

    @Test
    void aJavaThatDoesNotKnowSomeOptionsGetsItsCacheWithTheOthers() throws Exception {
        shell.run("touch refuses-options; .mvn/bin/rehearse server");

        assertThat(serve(""))
                .contains("-XX:AOTCache=", "-XX:-AOTAdapterCaching")
                .doesNotContain("DelayFactor");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JAVA_TOOL_OPTIONS=-javaagent:exporter.jar",
                "JAVA_TOOL_OPTIONS=-agentlib:jdwp=transport=dt_socket",
                "JAVA_TOOL_OPTIONS='-Xmx1g -Xshare:off'",
                "JDK_JAVA_OPTIONS=-XX:SharedArchiveFile=mine.jsa",
                "JDK_JAVA_OPTIONS=@options",
                "_JAVA_OPTIONS=-Xlog:all=warning",
                "_JAVA_OPTIONS=-XX:AOTMode=on"
            })
    void theCacheGivesWayToOptionsThatCouldConflictWithIt(String variable) throws Exception {
        shell.run(".mvn/bin/rehearse server");

        assertThat(serve(variable)).endsWith("Main serve\n").doesNotContain("AOTCache");
        assertThat(serve("JAVA_TOOL_OPTIONS='-Xmx1g -XX:+PerfDisableSharedMem'"))
                .contains("AOTCache");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo patched >netty.jar; touch -t 200001010000 netty.jar",
                "mv netty.jar netty-2.jar",
                "echo 'IMPLEMENTOR=\"Another\"' >>$OLDPWD/opt/jdk25/release",
                "rm caches.txt"
            })
    void aCacheForOtherJarsOrAnotherJavaIsNotUsedAndIsMadeAgain(String change) throws Exception {
        shell.run(".mvn/bin/rehearse server short-commands; cd '" + build + "'; " + change);
        assertThat(serve("")).endsWith("Main serve\n").doesNotContain("AOTCache");

        shell.run(".mvn/bin/rehearse server");
        assertThat(serve("")).contains("AOTCache");
        assertThat(shell.run("./ticketing keys")).contains("-XX:AOTCache=" + build.resolve("server.aot"));
    }

    @Test
    void aCacheIsDiscardedIfAnotherRunHasPreparedForAReplacedJarMeanwhile() throws Exception {
        train("[ $last != server ] || { echo patched >>'%s'; .mvn/bin/rehearse short-commands; }"
                .formatted(build.resolve("netty.jar")));

        assertThat(shell.run(BESIDE + " 2>&1")).contains("changed during the training run");

        assertThat(build.resolve("short-commands.aot")).exists();
        assertThat(build.resolve("rehearsal.claim")).doesNotExist();
        assertThat(serve("")).endsWith("Main serve\n").doesNotContain("AOTCache");
    }

    /** A console passes the server's cache to its nodes, so one overwritten cache must rule out the others too. */
    @ParameterizedTest
    @CsvSource({"server.aot, 2001", "server.aot, 1999", "short-commands.aot, 2001"})
    void noCacheIsUsedAfterOneWasOverwrittenUntilItIsMadeAgain(String cache, int year) throws Exception {
        shell.run(".mvn/bin/rehearse short-commands; cd '" + build + "'; touch -t 200001010000 caches.txt *.aot");
        shell.run(".mvn/bin/rehearse server");
        assertThat(serve("")).contains("AOTCache");

        shell.run("cd '" + build + "'; echo damage >" + cache + "; touch -t " + year + "01010000 " + cache);
        assertThat(serve("")).endsWith("Main serve\n").doesNotContain("AOTCache");

        shell.run(".mvn/bin/rehearse server short-commands");
        assertThat(serve("")).contains("AOTCache");
        assertThat(build.resolve(cache)).content().doesNotContain("damage");
    }

    @Test
    void aFailedRunLeavesNoCacheAndIsNotRepeatedAtTheNextStart() throws Exception {
        train("echo the reason; exit 1");

        shell.run(BESIDE + "; " + BESIDE);

        assertThat(runs).hasContent("server");
        assertThat(build.resolve("rehearsal.log")).hasContent("the reason");
        assertThat(serve("")).endsWith("Main serve\n").doesNotContain("AOTCache");
    }

    @Test
    void aRunThatIsStoppedLeavesNothingBehind() throws Exception {
        train("kill $(cat rehearsal.pid); exit 143");

        shell.run("sh -c 'echo $$ >rehearsal.pid; exec " + BESIDE + "'");

        assertThat(runs).hasContent("server");
        assertThat(build.toFile().list()).noneMatch(name -> name.matches("rehearsal.*|.*\\.aot"));
    }

    @Test
    void aServerThatExitsAtOnceMakesNoCache() throws Exception {
        shell.run(".mvn/bin/rehearse --beside $(sh -c 'echo $$') server");

        assertThat(runs).isEmptyFile();
    }
}
