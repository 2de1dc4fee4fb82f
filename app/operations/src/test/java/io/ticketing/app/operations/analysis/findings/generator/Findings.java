package io.ticketing.app.operations.analysis.findings.generator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.Assessment;
import io.ticketing.app.operations.analysis.findings.Brief;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.settings.names.NameTable;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The findings at one moment of a {@link Scene}. An assertion that fails prints the sentences of all of them. */
public final class Findings {
    private final Diagnosis diagnosis;
    private final FindingFormatter formatter;

    public Findings(Assessment assessment) {
        diagnosis = assessment.diagnosis();
        formatter = new FindingFormatter(NameTable.EMPTY, assessment.at());
    }

    /** Asserts the severity of the only active finding of a kind, or with null that there is none. */
    public Findings assertSeverity(FindingKind kind, Severity expected) {
        assertThat(ofKind(kind, diagnosis.active()).stream().map(Finding::severity))
                .as("%s", this)
                .containsExactlyElementsOf(Stream.ofNullable(expected).toList());
        return this;
    }

    /** Asserts the kinds of all active findings that are more than a notice, the most important first. */
    public Findings assertWarnings(FindingKind... kinds) {
        assertThat(diagnosis.active().stream()
                        .filter(finding -> finding.severity() != Severity.NOTICE)
                        .map(Finding::kind))
                .as("%s", this)
                .containsExactly(kinds);
        return this;
    }

    /** Asserts the same warnings, with the same subjects and the same kind of advice. */
    public Findings assertSameVerdictAs(Findings other) {
        assertThat(verdict()).as("%s%n%nbut expected%n%n%s", this, other).isEqualTo(other.verdict());
        return this;
    }

    public List<String> verdict() {
        return diagnosis.active().stream()
                .filter(finding -> finding.severity() != Severity.NOTICE)
                .map(finding -> String.join(
                        " ",
                        finding.severity().id(),
                        finding.kind().id(),
                        finding.subject(),
                        finding.nextStep().getClass().getSimpleName()))
                .sorted()
                .toList();
    }

    public Findings assertCalm() {
        return assertWarnings().assertOffers();
    }

    /** Asserts all the keys that any finding selects for a force release. */
    public Findings assertOffers(String... keys) {
        assertThat(all().flatMap(finding -> finding.nextStep() instanceof NextStep.Release release
                        ? release.keys().stream().map(state -> state.key().text())
                        : Stream.<String>empty()))
                .as("%s", this)
                .containsExactlyInAnyOrder(keys);
        return this;
    }

    public Findings assertOffersIf(boolean isOffered, String key) {
        return isOffered ? assertOffers(key) : assertOffers();
    }

    /** Asserts names in the evidence, which scripts read from {@code diagnose --json}. */
    public Findings assertEvidence(FindingKind kind, String... names) {
        assertThat(only(kind).evidence()).containsKeys(names);
        return this;
    }

    /** Returns the only finding of a kind, whether it is active or has ended. */
    public Finding only(FindingKind kind) {
        List<Finding> found = ofKind(kind, all().toList());
        assertThat(found.size()).as("%s", this).isOne();
        return found.getFirst();
    }

    public double evidence(FindingKind kind, String name) {
        return assertEvidence(kind, name).only(kind).evidence().get(name).doubleValue();
    }

    /** Returns the summary and the advice of the only finding of a kind. */
    public String text(FindingKind kind) {
        return text(only(kind));
    }

    /** Returns the summary of the only finding of a kind as a card divides it. */
    public Brief brief(FindingKind kind) {
        return formatter.brief(only(kind));
    }

    /** Returns what ended the only finding of a kind, or an empty string. */
    public String ending(FindingKind kind) {
        return formatter.ending(only(kind));
    }

    private String text(Finding finding) {
        return (formatter.summary(finding) + " " + formatter.advice(finding)).replace('\u00a0', ' ');
    }

    public List<FindingKind> endedKinds() {
        return diagnosis.ended().stream().map(Finding::kind).toList();
    }

    private static List<Finding> ofKind(FindingKind kind, List<Finding> findings) {
        return findings.stream().filter(finding -> finding.kind() == kind).toList();
    }

    private Stream<Finding> all() {
        return Stream.concat(diagnosis.active().stream(), diagnosis.ended().stream());
    }

    @Override
    public String toString() {
        return all().map(finding -> (finding.isActive() ? "" : "ended ")
                        + finding.severity().id() + " " + finding.kind().id() + ": " + text(finding))
                .collect(Collectors.joining("\n"));
    }
}
