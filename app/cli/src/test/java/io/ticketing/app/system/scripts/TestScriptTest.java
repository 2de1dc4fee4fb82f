package io.ticketing.app.system.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.testing.Shell;
import java.nio.file.Path;
import java.util.List;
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
        shell.program(".mvn/bin/build-if-needed", "");
        shell.run(
                "for tool in dirname readlink uname grep mkdir tee sed tail paste sort nice date rm cat find tr; do ln -s $(command -v $tool); done");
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
        // The quick tests must also pass on a machine that has no GTK.
        shell.program("ldconfig", "echo libgtk-3.so.0 libpangoft2-1.0.so.0");
    }

    /** The real Java compiles the summary's source at each call, which takes seconds. */
    private void skipSummaries() throws Exception {
        shell.run("mkdir -p jdk/bin");
        shell.program("jdk/bin/java", "echo summary");
        shell.program(".mvn/bin/find-jdk", "echo jdk");
    }

    /** Replaces the parts that are scripts with ones that exit with the code in the variable of their name. */
    private void fakeScripts() throws Exception {
        skipSummaries();
        installDisplayTools();
        shell.run("mkdir .ci installer");
        for (String script :
                List.of("package", "installer/smoke-test", ".ci/monitoring", ".ci/deployment", ".ci/windows")) {
            shell.program(script, "exit ${" + script.replaceAll(".*/|-", "") + ":-0}");
        }
    }

    @Test
    void theQuickTestsNeedNoDisplayAndPrintOnlyASummary() throws Exception {
        report("<testcase classname='a.GoodTest' name='works'><system-out>noise</system-out></testcase>", 0);

        assertThat(test(""))
                .contains("has all):\n   2.5 s  Suite\n1 passed, 0 failed, 0 skipped\n")
                .doesNotContain("noise")
                .endsWith("\n0\n");
        assertThat(shell.run("cat target/test/quick/log")).contains(" verify ");
        assertThat(shell.run("cat target/test/quick/times")).isEqualTo("   2.5 s  a.Suite\n");
    }

    @Test
    void aPartInWhichATestWasSkippedIsNoPass() throws Exception {
        installDisplayTools();
        report(
                "<testcase name='draws'/><testcase classname='a.PageTest' name='browses'><skipped message='no browser'/></testcase>",
                0);

        assertThat(test("--release pictures"))
                .containsPattern("pictures +SKIPPED")
                .endsWith("\n1\n");
    }

    @Test
    void aFailedTestPrintsItsOwnLogAndASkippedOneItsReason() throws Exception {
        report("""
                <testcase classname='a.BadTest' name='works'><system-out>noise</system-out></testcase>
                <testcase classname='a.BadTest' name='breaks'><failure>expected 7</failure><system-out>the cause</system-out></testcase>
                <testcase classname='a.BadTest' name='browses'><skipped message='no browser'/></testcase>
                """, 1);

        assertThat(test(""))
                .containsSubsequence(
                        "FAILED BadTest#breaks",
                        "expected 7",
                        "the cause",
                        "no browser",
                        "1 passed, 1 failed, 1 skipped",
                        "target/test/quick/log")
                .doesNotContain("noise")
                .endsWith("\n1\n");
    }

    @Test
    void theQuickTestsCheckTheChangedPackagesAndCiChecksEveryPackage() throws Exception {
        skipSummaries();
        installDisplayTools();
        shell.program(
                "git",
                "case $* in diff*) echo io/edited/A.java ;; *--others*) echo io/added/B.java ;; ls-files) echo io/edited/A.java; echo io/kept/C.java ;; esac");

        assertThat(test("")).contains("changed packages: added|edited.");
        assertThat(shell.run("cat target/test/quick/log")).contains("-Dunchanged.packages=kept ");
        assertThat(test("--ci checks")).endsWith("\n0\n");
        assertThat(shell.run("cat target/test/checks/log"))
                .contains(" verify ", "-Dgroups=exhaustive")
                .doesNotContain("checked", "unchanged");
    }

    @Test
    void ciRunsEveryPartAndPrintsItsTime() throws Exception {
        fakeScripts();

        assertThat(test("--ci").lines())
                .endsWith("0")
                .filteredOn(line -> line.matches(" +\\w+ +passed +\\d+ min \\d\\d s"))
                .map(line -> line.strip().replaceAll(" .*", ""))
                .containsExactly("window", "checks", "slow", "clusters", "examples", "alerts", "deb");
    }

    @ParameterizedTest
    @CsvSource({
        "monitoring=1, --ci alerts deb, alerts +FAILED, deb +passed",
        "package=2, --ci deb slow, deb +FAILED, slow +passed",
        "smoketest=3, --ci alerts deb, deb +SKIPPED, alerts +passed",
        "deployment=3, --release deployment windows, deployment +SKIPPED, windows +passed"
    })
    void aPartThatFailsOrIsSkippedFailsTheRunAndTheOthersStillRun(
            String exitCode, String arguments, String result, String otherResult) throws Exception {
        fakeScripts();

        assertThat(test(exitCode, arguments))
                .containsPattern(result)
                .containsPattern(otherResult)
                .endsWith("\n1\n");
    }

    @ParameterizedTest
    @CsvSource({
        "--ci fuzz, Its parts are: window",
        "--release all, Its parts are: long",
        "--core, --help",
        "--ci --release, Name one set",
        "--ci -fae slow, then its parts",
        "-fae --ci, Name one set"
    })
    void anUnknownOrMisplacedPartOrOptionIsRefused(String arguments, String advice) throws Exception {
        assertThat(test(arguments)).contains(advice).endsWith("\n2\n");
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

        assertThat(test("CI=" + ci, "-fae")).endsWith("\n0\n");
        assertThat(shell.run("cat target/test/quick/log").contains("-Dunchanged.packages"))
                .isEqualTo(!checksAll);
    }

    @ParameterizedTest
    @CsvSource({"TwinTest, './one,./two'", "b.TwinTest, ./two"})
    void aNameRunsTheClassInEachModuleThatHasIt(String name, String modules) throws Exception {
        shell.run("for at in one/src/test/java/a two/src/test/java/b; do mkdir -p $at; touch $at/TwinTest.java; done");

        assertThat(test(name)).contains(" -pl " + modules + " -am ");
    }

    @Test
    void askingForHelpWithASetRunsNothing() throws Exception {
        assertThat(test("--release --help"))
                .startsWith("Runs one of three sets")
                .isEqualTo(test("-h"));
    }

    private void report(String cases, int exitCode) throws Exception {
        shell.program(
                "mvnw",
                "echo mvnw $*; echo \"<testsuite name='a.Suite' time='2.5'>%s</testsuite>\" >${3#*=}/TEST-a.xml; exit %d"
                        .formatted(cases, exitCode));
    }

    @Test
    void eachMissingToolIsNamedAndNoOther() throws Exception {
        shell.program("xvfb-run", "");
        shell.program("ldconfig", "echo libc.so.6");

        assertThat(test("")).contains("missing: libpangoft2-1.0.so.0.").endsWith("\n2\n");
        assertThat(test("--ci"))
                .contains(": Xvfb, xauth, libgtk-3.so.0.", "apt install xvfb xauth libgtk-3-0")
                .endsWith("\n2\n");
    }
}
