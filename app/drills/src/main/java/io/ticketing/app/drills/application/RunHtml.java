package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.plans.PlayedFault;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.reports.ReportPage;
import io.ticketing.app.drills.results.DrillVerdict;
import io.ticketing.app.operations.output.drawing.Html;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.history.Violation;
import io.ticketing.shell.Shell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/** Writes the report on an application's drill as a self-contained HTML page. */
public final class RunHtml {
    private static final String TITLE = "Drill of an application";
    private static final int MAX_DRAWN = 5;
    private static final int MAX_LISTED = 50;
    private static final String STYLE = """
            .verdicts { display: flex; flex-wrap: wrap; gap: 1rem; margin: 1rem 0 }
            .verdicts section { flex: 1 1 20rem; padding: .6rem 1rem; border: 1px solid var(--LINE);
              border-left: 5px solid; border-radius: 4px }
            .verdicts h2, .verdicts p { margin: 0 } .verdicts p { color: CanvasText } h2 { font-size: 1.25rem }
            p, li, .setup td { overflow-wrap: anywhere } figcaption, .note { color: var(--MUTED) }
            .wide { overflow-x: auto } .wide table { border-collapse: collapse } .setup { margin-bottom: 1rem }
            .wide td, .wide th { padding: .15rem 1.2rem .15rem 0; border-bottom: 1px solid var(--TRACK) }
            .wide th, .short { white-space: nowrap } .wide th::first-letter { text-transform: none }
            pre { padding: .6rem; background: var(--TRACK); border-radius: 4px; max-height: 24rem;
              white-space: pre-wrap; overflow-wrap: anywhere }
            """;

    private final ApplicationRun run;
    private final RunFormatter formatter;
    private final RunCharts charts;
    private final Html html = ReportPage.start(Locale.ENGLISH, TITLE, STYLE);

    private RunHtml(ApplicationRun run) {
        this.run = run;
        this.formatter = new RunFormatter(run);
        this.charts = new RunCharts(run);
    }

    public static String of(ApplicationRun run) {
        return new RunHtml(run).page();
    }

    private String page() {
        html.text("h1", TITLE);
        html.within("div class=verdicts", () -> {
            verdict(run.serviceVerdict(), "Service: " + formatter.serviceTitle(), formatter.serviceReason());
            verdict(applicationColour(), "Application: " + formatter.applicationTitle(), formatter.applicationReason());
        });
        html.within("table class=setup", () -> {
            formatter.setup().forEach(this::setupRow);
            setupRow("started", Formats.zonedDateTime(run.startedAt()));
        });
        section(RunFormatter.ACCIDENTS, formatter.accidentsWithOutput());
        section("Mistakes of the application", formatter.mistakes());
        section(PossibleCauses.TITLE, new PossibleCauses(run).sentences());
        patterns();
        overview();
        violations();
        section("What the clients experienced", formatter.hardships());
        run.check().ifPresent(this::check);
        overruns();
        lostGrants();
        faults();
        recoveries();
        html.text("h2", "The application's last output");
        output(run.command());
        html.text("h2", "Method");
        html.text("p", RunFormatter.METHOD);
        return html.done();
    }

    private DrillVerdict applicationColour() {
        return switch (run.applicationVerdict()) {
            case PASSED -> DrillVerdict.SOUND;
            case FAILED -> DrillVerdict.WRONG;
            case AT_RISK, NO_RISK_SEEN, UNCHECKED, INCOMPLETE, NOT_EXERCISED -> DrillVerdict.UNCHECKED;
        };
    }

    private void verdict(DrillVerdict colour, String title, String reason) {
        html.within("section class=" + colour, () -> {
            html.text("h2", title);
            html.text("p", reason);
        });
    }

    private void setupRow(String name, String value) {
        html.within("tr", () -> {
            html.text("th", name);
            html.text("td", value);
        });
    }

    private void patterns() {
        if (run.patterns().isEmpty()) {
            return;
        }
        CoverageFormatter coverage = new CoverageFormatter(run);
        html.text("h2", "What the keys went through");
        table(
                CoverageFormatter.TITLES,
                () -> coverage.rows()
                        .forEach(row -> html.within("tr", () -> row.forEach(cell -> html.text("td", cell)))));
        html.text(
                "p class=note",
                ("A stall has overlapped if its key got a second holder. A stall just after a release has overlapped if"
                                + " another process worked with the key meanwhile. " + coverage.beyondRows())
                        .strip());
    }

    private void overview() {
        List<String> caption = new ArrayList<>(List.of(
                "A blue bracket spans a fault from its start until it was undone.",
                "A node's lane is hatched where the node did not report."));
        if (!run.violations().isEmpty()) {
            caption.add("A red line through all lanes marks a violation by the service.");
        }
        int clients = run.activity().clients().size();
        if (clients > RunCharts.MAX_CLIENT_LANES) {
            caption.add("Only " + RunCharts.MAX_CLIENT_LANES + " of the " + clients + " clients are shown.");
        }
        if (run.activity().omitted() > 0) {
            caption.add("The lanes omit " + run.activity().omitted() + " early waits and holds.");
        }
        html.within("figure", () -> {
            html.drawing(charts.overview());
            html.text("figcaption", String.join(" ", caption));
        });
    }

    private void violations() {
        List<Violation> violations = run.violations();
        if (violations.isEmpty()) {
            return;
        }
        html.text("h2", "Violations by the service");
        for (Violation violation : violations.stream().limit(MAX_DRAWN).toList()) {
            html.text("h3 class=" + DrillVerdict.WRONG, violation.rule().title());
            html.text("p", violation.sentence());
            html.within("figure", () -> html.drawing(charts.evidence(violation)));
            html.text("pre", DrillReportFormatter.ENGLISH.evidence(violation));
        }
        list(violations.stream().skip(MAX_DRAWN).map(Violation::sentence).toList());
    }

    private void check(CommandResult check) {
        html.text("h2", "The check");
        html.within("p", () -> {
            html.text("code", RunFormatter.printable(check.command()));
            html.text("span", RunFormatter.ending(check) + ".");
        });
        output(check);
        formatter.lineWithoutFaults(Shell.ANY).ifPresent(line -> {
            html.text("p", RunFormatter.WITHOUT_FAULTS + " " + RunFormatter.RESET_FIRST);
            html.text("pre", line);
        });
    }

    private void output(CommandResult result) {
        String output = RunFormatter.printable(result.output());
        if (output.isEmpty()) {
            html.text("p class=note", "It printed nothing.");
        } else {
            html.text("pre", output);
        }
    }

    private void overruns() {
        List<Overrun> overruns = run.overruns().stream()
                .sorted(Comparator.comparing(overrun -> overrun.takeover().isEmpty()))
                .toList();
        html.text("h2", "Work past a lease");
        html.text(
                "p class=note",
                overruns.isEmpty()
                        ? "None was seen."
                        : "The drill cannot see whether these clients wrote late, or whether a fence stopped them.");
        for (Overrun overrun : overruns.stream().limit(MAX_DRAWN).toList()) {
            html.text("p", formatter.sentence(overrun));
            html.within("figure", () -> html.drawing(charts.closeUp(overrun)));
        }
        list(overruns.stream().skip(MAX_DRAWN).map(formatter::sentence).toList());
    }

    private void lostGrants() {
        List<String> lost = formatter.lostGrants();
        html.text("h2", "Lost grants");
        if (lost.isEmpty()) {
            html.text("p class=note", "Every grant that reached the relay also reached its client.");
        }
        list(lost);
    }

    private void section(String title, List<String> sentences) {
        if (!sentences.isEmpty()) {
            html.text("h2", title);
            list(sentences);
        }
    }

    private void list(List<String> sentences) {
        if (!sentences.isEmpty()) {
            html.within("ul", () -> RunFormatter.first(MAX_LISTED, sentences).forEach(each -> html.text("li", each)));
        }
    }

    private void faults() {
        html.text("h2", "Faults");
        table(List.of("Fault", "Target", "Time", "Result"), () -> {
            for (int index = 0; index < run.faults().size(); index++) {
                faultRow(index);
            }
        });
    }

    private void faultRow(int index) {
        PlayedFault fault = run.faults().get(index);
        html.within("tr", () -> {
            html.text("td class=short", title(index));
            html.text("td class=short", RunFormatter.target(fault));
            html.text("td class=short", formatter.period(fault));
            html.text(fault.exercised() ? "td" : "td class=" + DrillVerdict.UNCHECKED, formatter.outcome(fault));
        });
    }

    private String title(int index) {
        return (index + 1) + ". " + run.faults().get(index).planned().label();
    }

    private void recoveries() {
        List<String> titles = new ArrayList<>(List.of("Client", "Usual"));
        List<List<Recovery>> columns = new ArrayList<>();
        for (int index = 0; index < run.faults().size(); index++) {
            if (run.faults().get(index).exercised()) {
                titles.add("Fault " + (index + 1));
                columns.add(Recovery.allFrom(run.faults().get(index), run));
            }
        }
        if (columns.isEmpty()) {
            return;
        }
        html.text("h2", "Recovery");
        html.text(
                "p class=note",
                "Each client's longest time without a grant during each fault, beside its usual time between grants."
                        + " A time with * includes a later fault.");
        table(titles, () -> charts.shownClients().forEach(client -> recoveryRow(client, columns)));
    }

    private void recoveryRow(Client client, List<List<Recovery>> columns) {
        OptionalLong usual = client.usualGapNanos();
        html.within("tr", () -> {
            html.text("td class=short", RunFormatter.name(client));
            html.text("td class=\"short note\"", usual.isPresent() ? Formats.duration(usual.getAsLong()) : "–");
            for (List<Recovery> column : columns) {
                html.text(
                        "td class=short",
                        column.stream()
                                .filter(recovery -> recovery.client().id() == client.id())
                                .findFirst()
                                .map(recovery ->
                                        RunFormatter.recovery(recovery) + (recovery.includesLaterFault() ? "*" : ""))
                                .orElse("–"));
            }
        });
    }

    private void table(List<String> titles, Runnable rows) {
        html.within(
                "div class=wide",
                () -> html.within("table", () -> {
                    html.within("tr", () -> titles.forEach(title -> html.text("th", title)));
                    rows.run();
                }));
    }
}
