package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.base.terminal.TerminalText;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.Judges;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Prints findings as paragraphs for people, or as one JSON object a line. */
public final class FindingPrinter {
    private static final int MAX_CONTACTS = 3;
    private static final int COLUMNS = 100;
    private static final String INDENT = "  ";

    private final Printer out;
    private final Diagnosis diagnosis;
    private final ClockMapping at;
    private final NameLookup lookup;
    private final Optional<ConsoleLinks> links;
    private final FindingFormatter formatter;

    /**
     * Creates a printer.
     *
     * @param at the moment of the diagnosis
     * @param links empty if the findings are those of a recording, to which no link leads
     */
    public FindingPrinter(
            Printer out, Diagnosis diagnosis, ClockMapping at, NameLookup lookup, Optional<ConsoleLinks> links) {
        this.out = out;
        this.diagnosis = diagnosis;
        this.at = at;
        this.lookup = lookup;
        this.links = links;
        this.formatter = new FindingFormatter(lookup, at);
    }

    /**
     * Prints the findings that are active, and then those that have ended.
     *
     * @param commands returns the suggested command lines to print below an active problem; they are not wrapped, so
     *     that they can be copied
     * @param incidents those to tell of, because a page stays open between the bursts of its trouble
     */
    public void printMoment(Function<Finding, List<String>> commands, IncidentList incidents) {
        if (out.isJson()) {
            Stream.concat(
                            diagnosis.active().stream(),
                            diagnosis.ended().stream().sorted(Finding.BY_IMPORTANCE))
                    .forEachOrdered(finding -> printJson(finding, incidents.causedBy(finding)));
            return;
        }
        printIncidents("Incidents that go on:", incidents, true);
        diagnosis
                .active()
                .forEach(finding -> printText(finding, incidents.causedBy(finding), true, commands.apply(finding)));
        if (diagnosis.active().isEmpty() && isObserved() && !diagnosis.scope().hasFailed()) {
            out.line(withoutFindings(incidents.open()));
            out.line("");
        }
        printIncidents("Earlier incidents of the last hour:", incidents, false);
        List<Finding> ended = diagnosis.ended().stream()
                .filter(finding -> incidents.causedBy(finding).isEmpty())
                .toList();
        if (!ended.isEmpty()) {
            out.line("Ended in the hour before, the newest first:");
            out.line("");
            ended.forEach(finding -> printText(finding, Optional.empty(), false, List.of()));
        }
        printScope();
    }

    private String withoutFindings(List<IncidentList.Row> open) {
        if (open.stream().anyMatch(row -> row.incident().goesOn())) {
            return "No cause was found at " + moment() + ".";
        }
        return "No trouble was found at " + moment() + (open.isEmpty() ? "." : ", but an incident is still open.");
    }

    private void printIncidents(String heading, IncidentList all, boolean goOn) {
        List<IncidentList.Row> rows = all.incidents().stream()
                .filter(row -> row.incident().goesOn() == goOn)
                .toList();
        if (!rows.isEmpty()) {
            IncidentPrinter printer = new IncidentPrinter(lookup, at);
            out.lines(Stream.of(heading, ""));
            rows.forEach(row -> out.lines(Stream.concat(printer.lines(row).stream(), Stream.of(""))));
        }
    }

    /** Tells a person whose findings these are. */
    void printJudge() {
        if (!out.isJson() && isObserved()) {
            String sentence = diagnosis
                    .judged()
                    .map(judged -> Judges.name(judged.judge()) + " made this diagnosis at "
                            + Formats.moment(at.wallMillisAt(judged.atNanos()), at.nowWallMillis())
                            + ". It was checked against the present keys.")
                    .orElse("This command made the diagnosis itself.");
            out.lines(TerminalText.wrapped(sentence, COLUMNS).stream());
        }
    }

    /** Prints these problems, which were diagnosed over a whole recording, in the given order. */
    void printRecordingFindings(List<Finding> findings) {
        if (out.isJson()) {
            findings.forEach(finding -> printJson(finding, Optional.empty()));
            return;
        }
        findings.forEach(finding -> printText(finding, Optional.empty(), true, List.of()));
        if (findings.isEmpty()
                && !diagnosis.scope().hasFailed()
                && diagnosis.scope().observationState() != DiagnosisScope.ObservationState.NOT_YET) {
            out.line("No trouble was found in the recording.");
            out.line("");
        }
        printScope();
    }

    /** Returns the time of the diagnosis, in a form that {@code --at} accepts. */
    String moment() {
        return Formats.dateTime(Instant.ofEpochMilli(at.nowWallMillis()));
    }

    /** Returns a description of what was examined, or the reason why no diagnosis is possible. */
    String scope() {
        return formatter.scope(diagnosis.scope());
    }

    /** Returns a sentence about the findings beyond the diagnosis's limit, if there are any. */
    public Optional<String> leftOut() {
        return diagnosis.leftOut() == 0
                ? Optional.empty()
                : Optional.of(Formats.counted(diagnosis.leftOut(), "more finding") + " could not be listed.");
    }

    private boolean isObserved() {
        return diagnosis.scope().isLive();
    }

    private void printScope() {
        out.lines(TerminalText.wrapped(scope(), COLUMNS).stream());
    }

    /** The only cause of an incident has the incident's totals, which are printed with their time. */
    private void printText(Finding finding, Optional<IncidentList.Row> row, boolean withAdvice, List<String> commands) {
        out.line(finding.severity().id().toUpperCase(Locale.ROOT) + INDENT + formatter.title(finding) + ", "
                + formatter.period(finding));
        printParagraph(row.map(IncidentList.Row::incident)
                .filter(incident -> incident.causes().size() == 1)
                .map(incident -> formatter.summary(finding, new IncidentRowFormatter(lookup, at).total(incident)))
                .orElseGet(() -> formatter.summary(finding)));
        if (withAdvice) {
            printParagraph((finding.isActive() ? "What to do: " : "") + formatter.advice(finding));
            new FindingServices(finding, lookup)
                    .all()
                    .limit(MAX_CONTACTS)
                    .forEach(service -> printParagraph("Contact: " + service.summary()
                            + service.runbookLink().map(link -> " · " + link).orElse("")));
        }
        out.lines(commands.stream().map(command -> INDENT + INDENT + command));
        links.filter(_ -> finding.isActive()).ifPresent(link -> {
            out.line(INDENT + "Where to look:");
            out.line(INDENT + INDENT + ConsoleLinks.command(link.to(finding, at)));
        });
        out.line("");
    }

    private void printParagraph(String text) {
        out.lines(TerminalText.wrapped(text, COLUMNS - INDENT.length()).stream().map(INDENT::concat));
    }

    private void printJson(Finding finding, Optional<IncidentList.Row> row) {
        Map<String, Object> object = new FindingJson(lookup, at).of(finding);
        links.ifPresent(link -> object.put("link", link.to(finding, at)));
        row.ifPresent(incident -> object.put("incident", new JournalJson(lookup, at, at).brief(incident)));
        out.document(object);
    }
}
