package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.base.terminal.TerminalText;
import io.ticketing.app.operations.analysis.Assessment;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.observer.ClientAddress;
import io.ticketing.protocol.Key;
import java.net.URI;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Prints findings as paragraphs for people, or as one JSON object a line. */
final class FindingPrinter {
    private static final int MAX_JSON_KEYS = 100;
    private static final int MAX_CONTACTS = 3;
    private static final int COLUMNS = 100;
    private static final String INDENT = "  ";

    private final Printer out;
    private final Diagnosis diagnosis;
    private final ClockMapping at;
    private final NameLookup lookup;
    private final FindingFormatter formatter;

    FindingPrinter(Printer out, Assessment assessment, NameLookup lookup) {
        this.out = out;
        this.diagnosis = assessment.diagnosis();
        this.at = assessment.at();
        this.lookup = lookup;
        this.formatter = new FindingFormatter(lookup, at);
    }

    /**
     * Prints the findings that are active, and then those that have ended.
     *
     * @param commands returns the suggested command lines to print below an active problem; they are not wrapped, so
     *     that they can be copied
     */
    void printMoment(Function<Finding, List<String>> commands) {
        if (out.isJson()) {
            diagnosis.active().forEach(this::printJson);
            diagnosis.ended().stream().sorted(Finding.BY_IMPORTANCE).forEach(this::printJson);
            return;
        }
        diagnosis.active().forEach(finding -> printText(finding, true, commands.apply(finding)));
        if (diagnosis.active().isEmpty() && isObserved()) {
            out.line("No trouble was found at " + moment() + ".");
            out.line("");
        }
        if (!diagnosis.ended().isEmpty()) {
            out.line("Ended in the hour before, the newest first:");
            out.line("");
            diagnosis.ended().forEach(finding -> printText(finding, false, List.of()));
        }
        printScope();
    }

    /** Prints these problems, which were diagnosed over a whole recording, in the given order. */
    void printRecordingFindings(List<Finding> findings) {
        if (out.isJson()) {
            findings.forEach(this::printJson);
            return;
        }
        findings.forEach(finding -> printText(finding, true, List.of()));
        if (findings.isEmpty() && diagnosis.scope().observationState() != DiagnosisScope.ObservationState.NOT_YET) {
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

    private boolean isObserved() {
        return diagnosis.scope().observationState() == DiagnosisScope.ObservationState.LIVE;
    }

    private void printScope() {
        out.lines(TerminalText.wrapped(scope(), COLUMNS).stream());
    }

    private void printText(Finding finding, boolean withAdvice, List<String> commands) {
        out.line(finding.severity().id().toUpperCase(Locale.ROOT) + INDENT + formatter.title(finding) + ", "
                + formatter.period(finding));
        printParagraph(formatter.summary(finding));
        if (withAdvice) {
            printParagraph((finding.isActive() ? "What to do: " : "") + formatter.advice(finding));
            contacts(finding)
                    .forEach(service -> printParagraph("Whom to call: " + service.summary()
                            + service.runbookLink().map(link -> " · " + link).orElse("")));
        }
        out.lines(commands.stream().map(command -> INDENT + INDENT + command));
        out.line("");
    }

    private void printParagraph(String text) {
        out.lines(TerminalText.wrapped(text, COLUMNS - INDENT.length()).stream().map(INDENT::concat));
    }

    private Stream<Service> contacts(Finding finding) {
        return Stream.concat(clientServices(finding), keyServices(finding))
                .distinct()
                .limit(MAX_CONTACTS);
    }

    private Stream<Service> clientServices(Finding finding) {
        return addresses(finding).stream().flatMap(address -> lookup.ofAddress(address).stream());
    }

    private Stream<Service> keyServices(Finding finding) {
        return finding.keys().stream().limit(MAX_JSON_KEYS).flatMap(key -> lookup.ofKey(key.text()).stream());
    }

    private static List<String> addresses(Finding finding) {
        return finding.clients().stream()
                .map(ClientSnapshot::address)
                .filter(address -> !address.isEmpty())
                .distinct()
                .toList();
    }

    private void printJson(Finding finding) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("kind", finding.kind().id());
        object.put("severity", finding.severity().id());
        object.put("subject", finding.subject());
        object.put(
                "clients",
                finding.clients().stream()
                        .map(ClientSnapshot::host)
                        .map(ClientAddress::withoutName)
                        .distinct()
                        .toList());
        object.put(
                "addresses",
                addresses(finding).stream().map(ClientAddress::withoutName).toList());
        object.put("since", time(finding.sinceNanos()));
        finding.untilNanos().ifPresent(nanos -> object.put("until", time(nanos)));
        object.put("summary", formatter.summary(finding));
        object.put("advice", formatter.advice(finding));
        object.put("evidence", finding.evidence());
        object.put(
                "keys",
                finding.keys().stream().limit(MAX_JSON_KEYS).map(Key::text).toList());
        if (!lookup.isEmpty()) {
            putService(object, "keys", keyServices(finding).findFirst());
            putService(object, "clients", clientServices(finding).findFirst());
        }
        object.put(
                "tokenNames",
                addresses(finding).stream()
                        .map(ClientAddress::tokenName)
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .toList());
        out.document(object);
    }

    /**
     * Adds JSON fields for the application that a key or client belongs to, such as its name and team. The fields are
     * named as {@link NamedFields} names them in tables.
     */
    private static void putService(Map<String, Object> object, String field, Optional<Service> service) {
        object.put(field + "Service", service.map(Service::name).orElse(""));
        object.put(field + "Team", service.map(Service::team).orElse(""));
        object.put(field + "Contact", service.map(Service::contact).orElse(""));
        object.put(
                field + "Runbook",
                service.flatMap(Service::runbookLink).map(URI::toString).orElse(""));
    }

    private String time(long nanos) {
        return Instant.ofEpochMilli(at.wallMillisAt(nanos)).toString();
    }
}
