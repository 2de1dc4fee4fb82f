package io.ticketing.app.drills.application;

import io.ticketing.app.drills.plans.PlayedFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the report on an application's drill as text for a terminal. The verdicts come last, where the eye stops. */
public final class RunText {
    private static final int MAX_FINDINGS = 5;
    private static final int MAX_OUTPUT_LINES = 20;

    private final ApplicationRun run;
    private final RunFormatter formatter;
    private final List<String> lines = new ArrayList<>();

    private RunText(ApplicationRun run) {
        this.run = run;
        this.formatter = new RunFormatter(run);
    }

    /** Returns the lines of the report. */
    public static List<String> of(ApplicationRun run) {
        return new RunText(run).write();
    }

    private List<String> write() {
        formatter.setup().forEach(this::named);
        section("Faults", faults());
        section("What the clients experienced", formatter.hardships());
        findings(
                "Work past a lease",
                run.overruns().stream().map(formatter::sentence).toList());
        findings("Lost grants", formatter.lostGrants());
        findings(
                "Violations by the service",
                run.violations().stream().map(RunFormatter::withEvidence).toList());
        findings("Mistakes of the application", formatter.mistakes());
        run.check().ifPresent(this::check);
        lines.add("");
        named("service", formatter.serviceTitle().toUpperCase(Locale.ROOT) + ". " + formatter.serviceReason());
        named(
                "application",
                formatter.applicationTitle().toUpperCase(Locale.ROOT) + ". " + formatter.applicationReason());
        return lines;
    }

    private List<String> faults() {
        List<String> rows = new ArrayList<>();
        for (PlayedFault fault : run.faults()) {
            rows.add(String.format(
                    Locale.ROOT,
                    "%2d  %-14s  %-9s  %-18s  %s",
                    rows.size() + 1,
                    fault.planned().label(),
                    RunFormatter.target(fault),
                    formatter.period(fault),
                    formatter.outcome(fault)));
        }
        return rows;
    }

    private void check(CommandResult check) {
        List<String> output = RunFormatter.printable(check.output()).lines().toList();
        Stream<String> last = output.stream().skip(Math.max(0, output.size() - MAX_OUTPUT_LINES));
        section(
                "Check: " + RunFormatter.printable(check.command()),
                List.of(output.isEmpty() ? "The check printed nothing." : last.collect(Collectors.joining("\n"))));
    }

    private void findings(String title, List<String> sentences) {
        section(title, RunFormatter.first(MAX_FINDINGS, sentences));
    }

    private void section(String title, List<String> entries) {
        if (!entries.isEmpty()) {
            lines.add("");
            title.lines().forEach(lines::add);
            entries.stream().flatMap(String::lines).forEach(line -> lines.add("  " + line));
        }
    }

    private void named(String name, String value) {
        lines.add(String.format(Locale.ROOT, "%-12s %s", name, value.replace('\n', ' ')));
    }
}
