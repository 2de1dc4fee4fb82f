package io.ticketing.app.drills.application;

import io.ticketing.app.drills.plans.PlayedFault;
import io.ticketing.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the report on an application's drill as text for a terminal. The verdicts come last, where the eye stops. */
public final class RunText {
    /** The width at which a terminal's lines are wrapped. */
    public static final int COLUMNS = 100;

    /** The room that the last column of a table needs. */
    private static final int MIN_TEXT_COLUMNS = 20;

    private static final String INDENT = "  ";
    private static final String BELOW_START = INDENT.repeat(3);

    /** Finds the spaces inside a duration such as "1 min 04 s", which stays on one line. */
    private static final Pattern BEFORE_UNIT = Pattern.compile("(?<=\\d) (?=(?:ms|s|min)\\b)|(?<=\\d min) (?=\\d)");

    /** Stands in for those spaces while a text is wrapped. No printable text has this character. */
    private static final String GLUE = "\uE000";

    private static final int MAX_FINDINGS = 5;
    private static final int MAX_OUTPUT_LINES = 20;

    private final ApplicationRun run;
    private final RunFormatter formatter;
    private final Wrapper wrapper;
    private final Shell shell;
    private final List<String> lines = new ArrayList<>();

    /** Breaks a text into lines for a terminal. */
    @FunctionalInterface
    public interface Wrapper {
        List<String> wrap(String text, int columns);
    }

    private RunText(ApplicationRun run, Wrapper wrapper, Shell shell) {
        this.shell = shell;
        this.wrapper = wrapper;
        this.run = run;
        this.formatter = new RunFormatter(run);
    }

    /** Returns the lines of the report, without wrapping them, for a file that any machine may show. */
    public static List<String> of(ApplicationRun run) {
        return new RunText(run, (text, _) -> List.of(text), Shell.ANY).write();
    }

    /** Returns the lines of the report for this machine's terminal. All are wrapped, except a command to paste. */
    public static List<String> of(ApplicationRun run, Wrapper wrapper) {
        return new RunText(run, wrapper, Shell.local()).write();
    }

    private List<String> write() {
        formatter.setup().forEach(this::named);
        faults();
        section("What the clients experienced", formatter.hardships());
        patterns();
        findings(
                "Work past a lease",
                run.overruns().stream().map(formatter::sentence).toList());
        findings("Lost grants", formatter.lostGrants());
        findings(
                "Violations by the service",
                run.violations().stream().map(RunFormatter::withEvidence).toList());
        section(RunFormatter.ACCIDENTS, formatter.accidentsWithOutput());
        findings("Mistakes of the application", formatter.mistakes());
        run.check().ifPresent(this::check);
        section(PossibleCauses.TITLE, new PossibleCauses(run).sentences());
        formatter.lineWithoutFaults(shell).ifPresent(line -> {
            heading(RunFormatter.WITHOUT_FAULTS + " " + RunFormatter.RESET_FIRST);
            // Further lines are not indented, because they are inside quotes.
            (INDENT + line).lines().forEach(lines::add);
        });
        lines.add("");
        named("service", formatter.serviceTitle().toUpperCase(Locale.ROOT) + ". " + formatter.serviceReason());
        named(
                "application",
                formatter.applicationTitle().toUpperCase(Locale.ROOT) + ". " + formatter.applicationReason());
        return lines;
    }

    private void faults() {
        if (!run.faults().isEmpty()) {
            heading("Faults");
        }
        int periodColumns = run.faults().stream()
                .mapToInt(fault -> formatter.period(fault).length())
                .reduce(1, Math::max);
        int targetColumns = run.faults().stream()
                .mapToInt(fault -> RunFormatter.target(fault).length())
                .reduce(9, Math::max);
        int number = 0;
        for (PlayedFault fault : run.faults()) {
            String start = String.format(
                    Locale.ROOT,
                    "%4d  %-14s  %-" + targetColumns + "s  %-" + periodColumns + "s  ",
                    ++number,
                    fault.planned().label(),
                    RunFormatter.target(fault),
                    formatter.period(fault));
            add(start, formatter.outcome(fault), "");
        }
    }

    /** The faults come last, because they may be too many for one line. A long pattern gets a line of its own. */
    private void patterns() {
        if (run.patterns().isEmpty()) {
            return;
        }
        heading("What the keys went through");
        CoverageFormatter coverage = new CoverageFormatter(run);
        List<List<String>> table = Stream.concat(Stream.of(CoverageFormatter.TITLES), coverage.rows().stream())
                .toList();
        String cells = IntStream.range(1, CoverageFormatter.TITLES.size() - 1)
                .mapToObj(column -> "%" + (column + 1) + "$-" + widthOf(table, column, COLUMNS) + "s  ")
                .collect(Collectors.joining());
        int otherColumns = String.format(Locale.ROOT, cells, CoverageFormatter.TITLES.toArray())
                .length();
        int keyColumns = widthOf(table, 0, COLUMNS - 2 * INDENT.length() - otherColumns - MIN_TEXT_COLUMNS);
        for (List<String> row : table) {
            String keys = row.getFirst();
            if (keys.length() > keyColumns) {
                add(INDENT, keys, "");
                keys = "";
            }
            String start = INDENT + keys + " ".repeat(keyColumns - keys.length()) + INDENT;
            add(start + String.format(Locale.ROOT, cells, row.toArray()), row.getLast(), "");
        }
        coverage.beyondRows().lines().forEach(line -> add(INDENT, line, ""));
    }

    /** Returns the width of the widest cell of a column that fits the limit. */
    private static int widthOf(List<List<String>> table, int column, int limit) {
        return table.stream()
                .mapToInt(row -> row.get(column).length())
                .filter(width -> width <= limit)
                .reduce(0, Math::max);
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
            heading(title);
            entries.stream().flatMap(String::lines).forEach(line -> add(INDENT, line, INDENT));
        }
    }

    private void heading(String title) {
        lines.add("");
        title.lines().forEach(line -> add("", line, INDENT));
    }

    private void named(String name, String value) {
        add(String.format(Locale.ROOT, "%-12s ", name), value.replace('\n', ' '), "");
    }

    /** Adds the text behind its start, and indents further lines from its first word. Only a word is never broken. */
    private void add(String start, String text, String indent) {
        String words = BEFORE_UNIT.matcher(text.stripLeading()).replaceAll(GLUE);
        String margin = start + text.substring(0, text.length() - words.length());
        String nextMargin = " ".repeat(margin.length()) + indent;
        int room = COLUMNS - nextMargin.length();
        if (room < MIN_TEXT_COLUMNS || Stream.of(words.split(" ", -1)).anyMatch(word -> word.length() > room)) {
            if (!start.isBlank()) {
                lines.add(start.stripTrailing());
            }
            margin = start.isBlank() ? start : BELOW_START;
            nextMargin = margin;
        }
        for (String line : wrapper.wrap(words, COLUMNS - nextMargin.length())) {
            lines.add(margin + line.replace(GLUE, " "));
            margin = nextMargin;
        }
    }
}
