package io.ticketing.app.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentLister;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord.State;
import io.ticketing.app.operations.analysis.incidents.TestJournal;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class JournalPrinterTest {
    private static final ClockMapping NOW = new ClockMapping(0, 1_800_000_000_000L);

    private final TestJournal journal = new TestJournal(NOW);

    private IncidentList list() {
        return IncidentLister.of(journal.journal(), 0).since(journal.nanos(-600));
    }

    private String text() {
        return new JournalPrinter(IncidentLister.of(journal.journal(), 0), NameTable.EMPTY, NOW, journal.nanos(-600))
                .lines()
                .collect(Collectors.joining(" "))
                .replaceAll(" +", " ");
    }

    private void lastNight() {
        journal.watched(-2_000, 0)
                .incident("old:1", State.ENDED, -900, -890)
                .incident("payment:settle", State.ENDED, -300, -285)
                .release("payment:settle", -286, "worker\u001b hung", true)
                .warning(FindingKind.HOT_KEY, "stock:3", -100, -90)
                .release("cart:1", -50, "tidying up", true)
                .release("cart:2", -40, "only a claim", false);
    }

    @Test
    void incidentsComeWithTheirReleasesAndBeforeEverythingElse() {
        lastNight();

        assertThat(text())
                .containsSubsequence(
                        "ENDED",
                        "15 min",
                        "payment:*",
                        "Team: Payments",
                        "Cost: 415 requests failed.",
                        "Culprit: billing (10.0.3.12), team Finance",
                        "user “ann” (10.0.0.5, unverified)",
                        "hung",
                        "Warnings outside incidents",
                        "Force releases outside incidents",
                        "tidying up",
                        "has 1 incident since",
                        "A monitor has watched all that time.")
                .doesNotContain("old:", "only a claim", "\u001b");
    }

    @Test
    void jsonHasTheExactTextsAndKeepsClaimedAndProvedNamesApart() {
        lastNight();
        StringWriter out = new StringWriter();
        new JournalJson(NameTable.EMPTY, NOW, NOW)
                .of(list())
                .forEach(new Printer(new PrintWriter(out), true)::document);

        assertThat(out.toString().lines())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .contains("\"type\":\"incident\"", "\"seconds\":900", "\"service\":\"billing\"")
                                .contains("\"tokenName\":\"\",\"host\":\"10.0.0.5\",\"claimedUser\":\"ann\"")
                                .containsIgnoringCase("worker\\u001b hung"),
                        line -> assertThat(line).contains("\"type\":\"warning\"", "stock:3"),
                        line -> assertThat(line).contains("\"type\":\"release\"", "cart:1"));
    }

    @Test
    void aNoteStaysTextAndStandsWithItsIncidentOrElseByItself() {
        journal.incident("old:1", State.ENDED, -900, -890).note(-1, "out of range");
        journal.incident("cart:7", State.ENDED, -300, -285).note(-290, "on\u001b[2J it”\nOPEN");
        journal.note(journal.own("stock:3", State.OPEN, -9, -8), -8, "restarting");
        JournalJson json = new JournalJson(NameTable.EMPTY, NOW, NOW);

        assertThat(text())
                .containsSubsequence(
                        "cart:*",
                        "Note:",
                        "ops (10.0.0.6, user “bob”): “on\\u{1B}[2J it'\\u{A}OPEN”",
                        "Notes on incidents that the journal lacks:",
                        "“restarting” It is about stock:*")
                .doesNotContain("out of range");
        assertThat(List.of(
                        json.of(list()).toList(), json.brief(list().incidents().getFirst())))
                .allSatisfy(object -> assertThat(object.toString())
                        .contains("tokenName=ops, host=10.0.0.6, claimedUser=bob, text=on\u001b[2J it”\nOPEN"));
        assertThat(json.ofStray(list().strayNotesSince(journal.nanos(-9)))
                        .toList()
                        .toString())
                .contains("type=note", "text=restarting", "subject=stock:*");
    }

    @Test
    void anEmptyListIsNoCalmNightIfNobodyWatched() {
        assertThat(text()).startsWith("No monitor has watched this server").doesNotContain("no incident");
    }

    @Test
    void theTimesWithoutAMonitorAreNamed() {
        journal.watched(-700, -400).watched(-300, -20);

        assertThat(text()).containsSubsequence("no incident", "No monitor has watched since", "nor from", "missing");
    }

    @Test
    void releasesForTheSameReasonShareALineOnlyIfTheyWereOneAction() {
        journal.release("cart:1", -300, "tidying up", true)
                .release("cart:2", -50, "tidying up", true)
                .release("cart:3", -50, "tidying up", true);

        assertThat(text()).containsSubsequence("and 1 more by force", "released cart:1 by force");
    }

    @Test
    void bothEndsOfATimeWithoutAMonitorHaveADate() {
        journal.watched(-5, 0);

        assertThat(text()).containsPattern("from \\d{4}-\\S+ \\S+ to \\d{4}-");
    }
}
