package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.SeverityStyles;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.analysis.incidents.WatchedTime;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.KeyText;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;

/** What a row of the past says in each column, in the current language. */
final class PastCells {
    private static final LinkedText.Part BLANK = new LinkedText.Part("", Optional.empty());

    private final Texts texts = Texts.forPackageOf(PastCells.class);
    private final Map<PastColumn, LinkedText.Part> cells = new EnumMap<>(PastColumn.class);
    private final OverviewSnapshot snapshot;
    private Ikon icon = MaterialDesignL.LOCK_OPEN_VARIANT_OUTLINE;
    private String state = "";

    PastCells(Past past, OverviewSnapshot snapshot) {
        this.snapshot = snapshot;
        put(PastColumn.BEGAN, snapshot.time(past.sinceNanos()));
        switch (past) {
            case Past.OfIncident(IncidentList.Row row) -> fill(row);
            case Past.OfFinding(Finding finding, List<ExplainedRelease> releases) -> fill(finding, releases);
            case Past.OfReleases(List<ExplainedRelease> releases) -> fill(releases);
            case Past.Unwatched(WatchedTime.Period period) -> fill(period);
        }
    }

    LinkedText.Part get(PastColumn column) {
        return cells.getOrDefault(column, BLANK);
    }

    Ikon icon() {
        return icon;
    }

    /** Returns the word that the icon stands for. */
    String state() {
        return state;
    }

    /** Returns the pattern of an incident as a link, or else the word for the service. */
    static LinkedText.Part subjectOf(IncidentRecord incident, IncidentRowFormatter rows) {
        KeyPattern pattern = new KeyPattern(incident.subject());
        Optional<Subject> subject = incident.key()
                .filter(key -> key.text().equals(incident.subject()))
                .<Subject>map(Subject.OfKey::new)
                .or(() -> Optional.of(new Subject.OfPattern(pattern)));
        return new LinkedText.Part(
                rows.subject(incident), subject.filter(_ -> !incident.subject().isEmpty()));
    }

    private void fill(IncidentList.Row row) {
        IncidentRecord incident = row.incident();
        IncidentRowFormatter rows = snapshot.rows();
        icon = incident.state() == IncidentRecord.State.UNKNOWN
                ? MaterialDesignH.HELP_CIRCLE_OUTLINE
                : SeverityStyles.icon(incident.isCritical() ? Severity.CRITICAL : Severity.WARNING);
        state = rows.state(incident);
        put(PastColumn.LASTED, rows.duration(incident));
        put(PastColumn.TITLE, rows.title(incident));
        cells.put(PastColumn.SUBJECT, subjectOf(incident, rows));
        put(PastColumn.BEGAN, rows.began(incident));
        putFailed(incident.cost().failed());
        put(PastColumn.TEAM, rows.team(incident));
        cells.put(
                PastColumn.CULPRIT,
                new LinkedText.Part(
                        rows.culprit(incident),
                        incident.blamed().stream().findFirst().map(Subject.OfAddress::new)));
        put(PastColumn.OUTCOME, rows.outcome(row));
    }

    private void fill(Finding finding, List<ExplainedRelease> releases) {
        FindingFormatter formatter = snapshot.formatter();
        icon = SeverityStyles.icon(finding.severity());
        state = formatter.severity(finding.severity());
        boolean isEstimated = finding.kind().isEstimated();
        long lastedNanos = Math.max(0, finding.untilNanos().orElseThrow() - finding.sinceNanos());
        put(PastColumn.BEGAN, formatter.time(finding.sinceNanos(), isEstimated));
        put(PastColumn.LASTED, isEstimated ? Formats.roughDuration(lastedNanos) : Formats.duration(lastedNanos));
        put(PastColumn.TITLE, formatter.title(finding));
        cells.put(PastColumn.SUBJECT, new LinkedText.Part(formatter.subject(finding), subjectOf(finding)));
        putFailed(finding.cost().failed());
        finding.keys().stream()
                .findFirst()
                .flatMap(key -> snapshot.lookup().ofKey(key.text()))
                .map(Service::team)
                .ifPresent(team -> put(PastColumn.TEAM, KeyText.escaped(team)));
        if (finding.kind().blamesItsClients() && !finding.clients().isEmpty()) {
            ClientSnapshot first = finding.clients().getFirst();
            long hosts = finding.clients().stream()
                    .map(ClientSnapshot::host)
                    .distinct()
                    .count();
            cells.put(
                    PastColumn.CULPRIT,
                    new LinkedText.Part(
                            andMore(snapshot.lookup().client(first.host()), hosts - 1), Optional.of(first.details())));
        }
        put(
                PastColumn.OUTCOME,
                releases.isEmpty() ? formatter.ending(finding) : snapshot.rows().released(releases));
    }

    private static Optional<Subject> subjectOf(Finding finding) {
        return finding.keys().stream()
                .filter(key -> key.text().equals(finding.subject()))
                .<Subject>map(Subject.OfKey::new)
                .findFirst()
                .or(() -> finding.pattern().map(Subject.OfPattern::new))
                .or(() -> finding.keys().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new Subject.OfPattern(new KeyPattern(finding.subject()))));
    }

    private void fill(List<ExplainedRelease> releases) {
        ExplainedRelease first = releases.getFirst();
        put(PastColumn.TITLE, texts.text("past.release"));
        cells.put(
                PastColumn.SUBJECT,
                new LinkedText.Part(
                        andMore(KeyText.escaped(first.key()), releases.size() - 1),
                        Optional.of(new Subject.OfKey(first.key()))));
        put(PastColumn.OUTCOME, snapshot.rows().released(releases));
    }

    private void fill(WatchedTime.Period gap) {
        icon = MaterialDesignE.EYE_OFF_OUTLINE;
        put(PastColumn.LASTED, Formats.seconds(gap.untilNanos() - gap.sinceNanos()));
        put(PastColumn.TITLE, texts.text("past.unwatched", snapshot.time(gap.untilNanos())));
    }

    private String andMore(String first, long others) {
        return others == 0 ? first : texts.text("past.more", first, others);
    }

    private void putFailed(long failed) {
        put(PastColumn.FAILED, failed == 0 ? "" : Formats.count(failed));
    }

    private void put(PastColumn column, String text) {
        cells.put(column, new LinkedText.Part(text, Optional.empty()));
    }
}
