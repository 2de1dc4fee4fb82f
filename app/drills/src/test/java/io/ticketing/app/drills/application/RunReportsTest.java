package io.ticketing.app.drills.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.run.DrillStories;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.history.Verdict;
import java.io.StringReader;
import java.util.List;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xml.sax.InputSource;
import tools.jackson.databind.json.JsonMapper;

final class RunReportsTest {
    private static final ApplicationRun FAILED = RunBuilder.withOverlap()
            .lost(1, 14)
            .missedFault()
            .check(1, "LOST UPDATES")
            .build();

    @Test
    void everyFormatForPeopleNamesTheSetupAndTheFindings() {
        for (String report : List.of(RunHtml.of(FAILED), RunJunit.of(FAILED), text(FAILED))) {
            assertThat(report)
                    .contains("3 local nodes, wire 0.3", "1.2.3", "2 clients, 4 acquires", "built-in, seed 7")
                    .contains("Client 1 (python3, pid 4001) got account:1 with token 1 at 1 s. Its lease ended at"
                            + " 4 s, and it sent the release 1 s later. Client 2 was granted account:1")
                    .contains("never received the grant of account:1 with token 5 at 14 s")
                    .contains(
                            "slowest recovery 1.5 s (client 2, 1.5 s of it without a known leader)",
                            "not exercised: ",
                            "LOST UPDATES");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/verdict, wrong",
        "/service/verdict, sound",
        "/application/verdict, failed",
        "/cluster/nodes, 3",
        "/version, 1.2.3",
        "/load/acquires, 4",
        "/check/exitCode, 1",
        "/faults/0/recoveries/0/millis, 1500",
        "/faults/1/exercised, false",
        "/workPastLease/0/nextGrant/client, 2",
        "/lostGrants/0/leaseEndMillis, 17000"
    })
    void theJsonHasTheSameFacts(String pointer, String expected) {
        assertThat(JsonMapper.shared().readTree(RunJson.of(FAILED)).at(pointer).asString())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "/testsuite/@tests, 4",
        "/testsuite/@failures, 1",
        "/testsuite/@skipped, 1",
        "//testcase[failure]/@name, application",
        "//testcase[3]/@time, 1.500",
        "//testcase[4]/skipped/@message, not exercised"
    })
    void aFaultThatHitNothingIsASkippedTestCase(String path, String expected) throws Exception {
        assertThat(junit(FAILED, path)).startsWith(expected);
    }

    @Test
    void aPipelineSeesErrorsIfNoClientConnectedAndNoPassIfThereIsNoCheck() throws Exception {
        ApplicationRun empty = new RunBuilder().check(0, "").build();

        assertThat(junit(empty, "/testsuite/@errors")).isEqualTo("2");
        assertThat(RunHtml.of(empty))
                .contains("No client connected.", "spoke wire 0.3")
                .doesNotContain("passed");
        assertThat(junit(RunBuilder.withOverlap().build(), "//testcase[2]/skipped/@message"))
                .startsWith("at risk");
    }

    @Test
    void everyFormatOffersTheRunWithoutFaultsAfterAFailedCheck() {
        assertThat(List.of(RunHtml.of(FAILED), RunJunit.of(FAILED), RunJson.of(FAILED), text(FAILED)))
                .allMatch(report -> report.contains(" --no-faults --seconds 30 -- bank"));
        assertThat(text(RunBuilder.withOverlap().check(0, "").build())).doesNotContain("--no-faults");
        assertThat(text(new RunBuilder().hold(1, 1, 2).check(1, "").build()))
                .contains("No fault was injected")
                .doesNotContain("--no-faults");
    }

    @Test
    void everyFormatNamesANodeThatFailedByItself() {
        ApplicationRun run = RunBuilder.withOverlap().accident(6).check(0, "").build();

        assertThat(run.applicationVerdict()).isEqualTo(ApplicationVerdict.PASSED);
        assertThat(List.of(RunHtml.of(run), RunJunit.of(run), RunJson.of(run), text(run)))
                .allSatisfy(
                        report -> assertThat(report).contains("Node n1 exited with code 137 at 6 s", "Out of memory"));
    }

    @Test
    void everyLineButTheCommandToPasteIsWrapped() {
        List<String> lines = RunText.of(FAILED, (text, columns) -> List.of("y", "x".repeat(columns)));

        assertThat(lines)
                .filteredOn(line -> !line.isEmpty() && !line.endsWith(" y") && !line.equals("y"))
                .filteredOn(line -> line.length() != RunText.COLUMNS)
                .containsExactly("  ticketing drill --check 'bank check' --no-faults --seconds 30 -- bank");
    }

    @Test
    void aNumberStaysOnTheLineOfItsUnit() {
        assertThat(RunText.of(FAILED, (text, _) -> List.of(text.split(" ", -1))))
                .map(String::strip)
                .contains("1.5 s")
                .doesNotContain("s");
    }

    @Test
    void keysAndOutputStayText() throws Exception {
        ApplicationRun run = new RunBuilder()
                .key("<b>{0}%s")
                .hold(1, 1, 5)
                .check(1, "\u001b[31m</pre><script>\u0000]]>")
                .build();

        assertThat(RunHtml.of(run)).doesNotContain("<b>", "<script>").contains("&lt;b&gt;{0}%s", "&lt;script&gt;");
        assertThat(junit(run, "//failure")).startsWith("</pre><script>]]>");
        assertThat(text(run)).contains("</pre><script>").doesNotContain("\u001b", "\u0000");
    }

    @Test
    void onlyAnOverlapIsDrawnInRed() {
        assertThat(redBoxes(new RunCharts(FAILED).overview())).isPositive();
        assertThat(redBoxes(new RunCharts(FAILED).closeUp(FAILED.overruns().getFirst())))
                .isPositive();
        assertThat(redBoxes(new RunCharts(new RunBuilder().hold(1, 1, 5).build()).overview()))
                .isZero();
    }

    @Test
    void aViolationByTheServiceIsDrawnWithItsEvidence() throws Exception {
        ApplicationRun run = new RunBuilder()
                .hold(1, 1, 2)
                .history(new Verdict.Broken(DrillStories.withViolation().violations()))
                .build();

        assertThat(redBoxes(new RunCharts(run).evidence(run.violations().getFirst())))
                .isEqualTo(run.violations().getFirst().evidence().size());
        assertThat(RunHtml.of(run)).contains("Service: failed", "acquire: granted");
        assertThat(junit(run, "//testcase[1]/failure")).contains("-> granted");
    }

    @Test
    void theChartStaysSmallUnderLoadAndKeepsTheClientsWithFindings() {
        RunBuilder builder = new RunBuilder().takenOver(99, 1, 5, RunBuilder.NEVER, 98);
        for (int grant = 0; grant < 50_000; grant++) {
            builder.hold(1 + grant % 98, grant / 2_500.0, grant / 2_500.0);
        }
        RunCharts charts = new RunCharts(builder.build());

        assertThat(charts.shownClients())
                .hasSize(RunCharts.MAX_CLIENT_LANES)
                .extracting(client -> client.id())
                .contains(98, 99);
        assertThat(charts.overview().elements()).isNotEmpty().hasSizeLessThan(30_000);
    }

    /** Counts the red boxes, except the sample in a legend on the last line. */
    private static long redBoxes(Drawing drawing) {
        return drawing.elements().stream()
                .filter(element -> element instanceof DrawingElement.Box box
                        && box.colour() == ThemeColour.ALARM
                        && box.y() < drawing.height() - 24)
                .count();
    }

    private static String text(ApplicationRun run) {
        return String.join("\n", RunText.of(run));
    }

    private static String junit(ApplicationRun run, String path) throws XPathExpressionException {
        return XPathFactory.newInstance()
                .newXPath()
                .evaluate(path, new InputSource(new StringReader(RunJunit.of(run))));
    }
}
