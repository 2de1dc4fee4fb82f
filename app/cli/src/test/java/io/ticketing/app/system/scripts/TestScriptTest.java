package io.ticketing.app.system.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.testing.Shell;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs a copy of {@code ./test} with a fake Maven wrapper, and with only those tools on the path that a test puts there. */
class TestScriptTest {
    private final Shell shell;

    TestScriptTest(@TempDir Path directory) throws Exception {
        shell = new Shell(directory);
        shell.run("mkdir .mvn; cp '%1$s/test' .; cp -R '%1$s/.mvn/bin' .mvn"
                .formatted(Path.of("../..").toAbsolutePath()));
        shell.program("mvnw", "echo mvnw $*");
        shell.program(".mvn/bin/rehearse", "");
        shell.run(
                "for tool in dirname readlink uname grep mkdir tee sed tail paste sort nice; do cp $(command -v $tool) .; done");
    }

    private String test(String arguments) throws Exception {
        return test("CI=", arguments);
    }

    private String test(String environment, String arguments) throws Exception {
        return shell.run(environment + " PATH=$PWD DISPLAY= JAVA_HOME='" + System.getProperty("java.home") + "' ./test "
                + arguments + "; echo $?");
    }

    private void installDisplayTools() throws Exception {
        for (String tool : List.of("xvfb-run", "Xvfb", "xauth")) {
            shell.program(tool, "");
        }
    }

    /** The real Java compiles the summary's source at each call, which takes seconds. */
    private void skipSummaries() throws Exception {
        shell.run("mkdir -p jdk/bin");
        shell.program("jdk/bin/java", "echo summary");
        shell.program(".mvn/bin/find-jdk", "echo jdk");
    }

    @Test
    void theQuickTestsNeedNoDisplayAndPrintOnlyASummary() throws Exception {
        report("<testcase classname='a.GoodTest' name='works'><system-out>noise</system-out></testcase>", 0);

        assertThat(test("")).matches("1 passed, 0 failed and 0 were skipped in .* s.\n0\n");
        assertThat(shell.run("cat target/test.log")).startsWith("mvnw -B -ntp verify");
    }

    @Test
    void aFailedTestPrintsItsOwnLogAndASkippedOneItsReason() throws Exception {
        report(
                """
                <testcase classname='a.BadTest' name='works'><system-out>noise</system-out></testcase>
                <testcase classname='a.BadTest' name='breaks'><failure>expected 7</failure><system-out>the cause</system-out></testcase>
                <testcase classname='a.BadTest' name='browses'><skipped message='no browser'/></testcase>
                """,
                1);

        assertThat(test(""))
                .containsSubsequence(
                        "FAILED BadTest#breaks",
                        "expected 7",
                        "the cause",
                        "no browser",
                        "1 passed, 1 failed and 1 were",
                        "test.log")
                .doesNotContain("noise")
                .endsWith("\n1\n");
    }

    @Test
    void theQuickTestsCheckTheChangedPackagesAndAllTestsCheckEveryPackage() throws Exception {
        skipSummaries();
        installDisplayTools();
        shell.program(
                "git",
                "case $* in diff*) echo io/edited/A.java ;; *--others*) echo io/added/B.java ;; ls-files) echo io/edited/A.java; echo io/kept/C.java ;; esac");

        assertThat(test("")).contains("changed packages: added|edited.");
        assertThat(shell.run("cat target/test.log")).contains("-Dunchanged.packages=kept ");
        assertThat(test("--all")).endsWith("\n0\n");
        assertThat(shell.run("cat target/checks.log"))
                .contains("verify", "-Dgroups=exhaustive")
                .doesNotContain("checked", "unchanged");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"--all", "--core"})
    void aRunFailsIfTheChecksBesideItFail(String option) throws Exception {
        installDisplayTools();
        shell.program(
                "mvnw",
                """
                [ $3 = verify ] || exit 0
                mkdir -p target/checked/surefire-reports
                echo "<a><testcase classname='SeedsTest' name='all'><failure/></testcase></a>" >target/checked/surefire-reports/TEST-a.xml
                exit 1
                """);

        assertThat(test(option))
                .containsOnlyOnce("FAILED SeedsTest#all")
                .contains("target/checks.log")
                .endsWith("\n1\n");
    }

    @Test
    void allTestsIncludeTheExamplesAndRunEachTestOnce() throws Exception {
        skipSummaries();
        installDisplayTools();

        assertThat(test("--all")).endsWith("\n0\n");
        assertThat(shell.run("cat target/test.log"))
                .containsSubsequence(
                        "-DforkCount=1 -Dtest.left.out=failures,manual -Dgroups=clusters,clients",
                        "-DforkCount=2 -Dtest.left.out=clusters,clients,failures,manual -Dgroups=slow",
                        "-Dgroups=examples",
                        "-Dtest.left.out=clusters,clients,slow,failures,manual -Dgroups=pictures",
                        "-Dgroups=fuzz");
    }

    @ParameterizedTest
    @CsvSource({"main, false, '', true", "main, true, '', false", "topic, false, '', false", "main, true, true, true"})
    void everyPackageIsCheckedInCiAndOnAMainWithoutUpstream(
            String branch, boolean hasUpstream, String ci, boolean checksAll) throws Exception {
        skipSummaries();
        shell.program(
                "git",
                "case $* in *upstream*) %s ;; symbolic-ref*) echo refs/heads/%s ;; esac"
                        .formatted(hasUpstream, branch));

        assertThat(test("CI=" + ci, "--fail-at-end")).endsWith("\n0\n");
        assertThat(shell.run("cat target/test.log").contains("-Dunchanged.packages"))
                .isEqualTo(!checksAll);
    }

    private void report(String cases, int exitCode) throws Exception {
        shell.program(
                "mvnw",
                "echo mvnw $*; echo \"<testsuite>%s</testsuite>\" >TEST-a.xml; exit %d".formatted(cases, exitCode));
    }

    @ParameterizedTest
    @CsvSource({
        "--chaos, -Dtest=ChaosTest -Dticketing.chaos.minutes=30 -Dticketing.chaos.seed=1",
        "--chaos 5 -7, -Dtest=ChaosTest -Dticketing.chaos.minutes=5 -Dticketing.chaos.seed=-7",
        "--chaos-single 5 -Da=b, -Dtest=SingleServerChaosTest -Dticketing.chaos.minutes=5 -Dticketing.chaos.seed=1 -Da=b",
        "--failures -Da=b, -Da=b"
    })
    void theFailureOptionsSelectTheirTests(String arguments, String lastMavenArguments) throws Exception {
        installDisplayTools();

        assertThat(test(arguments)).contains("-Dgroups=failures").endsWith(" " + lastMavenArguments + "\n0\n");
    }

    @ParameterizedTest
    @CsvSource({
        "--drills, -Dticketing.drills.times=1 -Dticketing.drills.variants=.",
        "--drills 10 correct -Da=b, -Dticketing.drills.times=10 -Dticketing.drills.variants=correct -Da=b"
    })
    void theDrillsOptionPassesOnTheTimesAndTheVariants(String arguments, String properties) throws Exception {
        skipSummaries();
        installDisplayTools();

        assertThat(test(arguments)).endsWith("\n0\n");
        assertThat(shell.run("cat target/test.log"))
                .endsWith(" -Dtest=DrillVerdictsTest,RecipeDrillsTest " + properties + "\n");
    }

    @Test
    void minutesThatAreNotANumberAreRefused() throws Exception {
        installDisplayTools();

        assertThat(test("--chaos 5min"))
                .contains("whole numbers")
                .doesNotContain("mvnw")
                .endsWith("\n2\n");
    }

    @Test
    void eachMissingToolIsNamedAndNoOther() throws Exception {
        shell.program("xvfb-run", "");
        shell.program("ldconfig", "echo libc.so.6");

        assertThat(test("")).contains("missing: libpangoft2-1.0.so.0.").endsWith("\n2\n");
        assertThat(test("--all"))
                .contains(": Xvfb, xauth, libgtk-3.so.0.", "apt install xvfb xauth libgtk-3-0")
                .endsWith("\n2\n");
    }
}
