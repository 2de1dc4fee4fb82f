package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.protocol.KeyText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.stream.Collectors;

/** Words the page of an incident from its record. Users' text is escaped. This class is thread-safe. */
public final class IncidentFormatter {
    private static final int MAX_NAMED = 3;

    private final Texts texts = Texts.forPackageOf(IncidentFormatter.class);
    private final NameLookup names;
    private final FindingFormatter findings;
    private final IncidentRowFormatter rows;

    /**
     * Creates a formatter.
     *
     * @param now converts the incident's instants to times of day
     */
    public IncidentFormatter(NameLookup names, ClockMapping now) {
        this.names = names;
        this.findings = new FindingFormatter(names, now);
        this.rows = new IncidentRowFormatter(names, now);
    }

    /** Says who suffers how much, what the causes are, and who is to blame, as far as those are known. */
    public String summary(Incident incident) {
        IncidentRecord record = incident.record();
        SequencedSet<String> sentences = new LinkedHashSet<>();
        List<Finding> causes = record.causes().stream()
                .filter(cause -> record.goesOn() && cause.goesOn() && namesCause(cause))
                .limit(MAX_NAMED)
                .toList();
        sentences.addAll(record.goesOn() ? List.of(rows.harm(record), rows.total(record)) : List.of(ending(record)));
        causes.forEach(cause -> sentences.add(findings.lead(cause)));
        if (causes.isEmpty()
                && record.cause().filter(IncidentFormatter::namesCause).isPresent()) {
            sentences.add(rows.cause(record));
        }
        if (incident.isCritical() && !record.subject().isEmpty()) {
            sentences.add(texts.text("overlaps"));
        }
        List<String> suffering = incident.teams(names);
        if (record.goesOn() && suffering.size() > 1) {
            sentences.add(texts.text("teams", list(suffering)));
        }
        List<String> culprits = incident.culprits();
        if (!culprits.isEmpty()
                && incident.finding().stream().noneMatch(cause -> cause.kind().blamesItsClients())) {
            sentences.add(findings.formatSentence(
                    FindingMessage.of("degraded.culprit", new Subject.OfAddress(culprits.getFirst()))));
        }
        List<String> teams = incident.culpritTeams(names);
        if (!teams.isEmpty()) {
            sentences.add(texts.text("culprit.team", culprits.size(), list(teams), teams.size()));
        }
        sentences.remove("");
        return String.join(" ", sentences);
    }

    /** Says since when there has been no trouble, and what it has cost. */
    public String ending(IncidentRecord record) {
        String quiet = texts.text(
                record.subject().isEmpty() ? "quiet.service" : "quiet", rows.last(record), rows.subject(record));
        return String.join(" ", quiet, rows.total(record)).strip();
    }

    /** Returns the next step. */
    public String advice(Incident incident) {
        if (!incident.record().goesOn()) {
            return rows.closing(incident.record());
        }
        boolean isCulpritKnown = !incident.culprits().isEmpty();
        return incident.finding()
                .filter(finding -> namesCause(finding) || !isCulpritKnown)
                .map(findings::advice)
                .orElseGet(() -> findings.formatSentence(
                        FindingMessage.of(isCulpritKnown ? "degraded.advice.holder" : "degraded.advice")));
    }

    private static boolean namesCause(Finding finding) {
        return finding.kind() != FindingKind.DEGRADED;
    }

    private String list(List<String> all) {
        String some = all.stream().limit(MAX_NAMED).map(KeyText::escaped).collect(Collectors.joining(", "));
        return all.size() > MAX_NAMED ? texts.text("list.more", some, all.size() - MAX_NAMED) : some;
    }
}
