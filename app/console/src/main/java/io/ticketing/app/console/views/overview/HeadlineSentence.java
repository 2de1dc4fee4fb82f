package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The Overview's headline, and what a card therefore need not repeat. Instances are immutable.
 *
 * @param about the trouble that the sentence tells of
 * @param isLead whether it is the first sentence of that trouble's card
 */
record HeadlineSentence(LinkedText text, Optional<Trouble> about, boolean isLead, boolean namesTeam) {
    static final HeadlineSentence NONE = of("");

    private static final Texts texts = Texts.forPackageOf(HeadlineSentence.class);

    static HeadlineSentence of(String plain) {
        return new HeadlineSentence(new LinkedText.Builder().build(plain), Optional.empty(), false, false);
    }

    /** Says who suffers how much from the first of these troubles, and how many other incidents go on. */
    static HeadlineSentence of(List<Trouble> troubles, OverviewSnapshot all) {
        Trouble first = troubles.getFirst();
        OverviewSnapshot snapshot = all.about(first);
        FindingFormatter formatter = snapshot.formatter().besideFigures();
        Optional<String> counted = first.incident().flatMap(incident -> countOf(incident, first, snapshot));
        Optional<String> harm = counted.or(
                        () -> first.incident().flatMap(incident -> kindOf(incident, first, snapshot)))
                .or(() -> formatter.harm(first.finding()));
        LinkedText text = harm.map(new LinkedText.Builder()::build)
                .orElseGet(() -> formatter.brief(first.finding()).lead());
        if (snapshot.isLastSeen(first.finding())) {
            text = new LinkedText.Builder().build(texts.text("verdict.last.seen", text.plain()));
        }
        long others = troubles.stream()
                .skip(1)
                .filter(other -> other.incident().isPresent() && other.goesOn())
                .count();
        List<LinkedText.Part> parts = new ArrayList<>(text.parts());
        if (others > 0) {
            String sentence = texts.text(first.incident().isPresent() ? "verdict.others" : "verdict.incidents", others);
            parts.add(new LinkedText.Part(" ".concat(sentence), Optional.empty()));
        }
        return new HeadlineSentence(new LinkedText(parts), Optional.of(first), harm.isEmpty(), counted.isPresent());
    }

    private static Optional<String> countOf(IncidentRecord incident, Trouble trouble, OverviewSnapshot snapshot) {
        long failed = incident.cost().failed();
        long waiting = trouble.finding().waiting();
        if (!incident.goesOn()
                || incident.subject().isEmpty()
                || trouble.severity() == Severity.CRITICAL
                || failed + waiting == 0) {
            return Optional.empty();
        }
        IncidentRowFormatter rows = snapshot.rows();
        String team = rows.team(incident);
        String subject = rows.subject(incident);
        return Optional.of(
                failed > 0
                        ? texts.text(
                                team.isEmpty() ? "verdict.failed" : "verdict.failed.team",
                                failed,
                                subject,
                                rows.began(incident),
                                team)
                        : texts.text(
                                team.isEmpty() ? "verdict.waiting" : "verdict.waiting.team", waiting, subject, team));
    }

    private static Optional<String> kindOf(IncidentRecord incident, Trouble trouble, OverviewSnapshot snapshot) {
        if (incident.goesOn()) {
            return incident.harm()
                    .filter(_ -> trouble.severity() != Severity.CRITICAL)
                    .map(snapshot.formatter().besideFigures()::formatSentence);
        }
        IncidentRowFormatter rows = snapshot.rows();
        String sentence = incident.subject().isEmpty()
                ? incident.isMended() ? "verdict.mended.service" : "verdict.quiet.service"
                : incident.isMended() ? "verdict.mended" : "verdict.quiet";
        return Optional.of(texts.text(sentence, rows.last(incident), rows.subject(incident)));
    }

    /** Returns what this sentence has said of a trouble. */
    HeadlineSentence on(Trouble trouble) {
        return about.filter(trouble::equals).isPresent() ? this : NONE;
    }
}
