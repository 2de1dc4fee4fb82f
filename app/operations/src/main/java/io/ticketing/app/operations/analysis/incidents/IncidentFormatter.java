package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Formats incidents in the current language. Users' text is escaped. This class is thread-safe. */
public final class IncidentFormatter {
    private static final int MAX_NAMED = 3;

    private final Texts texts = Texts.forPackageOf(IncidentFormatter.class);
    private final NameLookup names;
    private final ClockMapping now;
    private final FindingFormatter findings;

    /**
     * Creates a formatter.
     *
     * @param now converts the incident's instants to times of day
     */
    public IncidentFormatter(NameLookup names, ClockMapping now) {
        this(names, now, new FindingFormatter(names, now));
    }

    private IncidentFormatter(NameLookup names, ClockMapping now, FindingFormatter findings) {
        this.names = names;
        this.now = now;
        this.findings = findings;
    }

    /** Does the same as {@link FindingFormatter#besideFigures}. An incident is judged less often than those figures change. */
    public IncidentFormatter besideFigures() {
        return new IncidentFormatter(names, now, findings.besideFigures());
    }

    /** Returns one sentence that says who suffers how much. */
    public String headline(Incident incident) {
        if (!incident.isPresent()) {
            return ending(incident);
        }
        return presentHarm(incident)
                .map(harm -> findings.formatSentence(harm.sentence().inTense(incident.doesHarmGoOn())))
                .or(() -> incident.finding().map(findings::lead))
                .orElseGet(() -> texts.text("passed", time(incident.lastNanos())));
    }

    /** Says since when there has been no trouble. */
    public String ending(Incident incident) {
        return incident.keys()
                .map(keys -> texts.text("quiet", keys.shown(), time(incident.lastNanos())))
                .orElseGet(() -> texts.text("quiet.service", time(incident.lastNanos())));
    }

    /** Returns the headline, followed by the cause and by who is to blame, as far as those are known. */
    public String summary(Incident incident) {
        List<String> sentences = new ArrayList<>(List.of(headline(incident)));
        if (incident.isPresent()
                && now.nowNanos() - incident.lastNanos() >= Suffering.PRESENT_NANOS
                && presentHarm(incident).isPresent()) {
            sentences.add(texts.text("passed", time(incident.lastNanos())));
        }
        Optional<Finding> cause = incident.finding().filter(finding -> finding.kind() != FindingKind.DEGRADED);
        Stream.concat(cause.stream(), incident.alarms().stream().limit(MAX_NAMED))
                .map(findings::lead)
                .filter(lead -> !lead.equals(sentences.getFirst()))
                .distinct()
                .toList()
                .forEach(sentences::add);
        if (incident.isCritical() && incident.keys().isPresent()) {
            sentences.add(texts.text("overlaps"));
        }
        List<String> suffering =
                incident.teams(names).stream().map(KeyText::escaped).toList();
        if (incident.isPresent() && suffering.size() > 1) {
            sentences.add(texts.text("teams", list(suffering)));
        }
        List<String> culprits = incident.culprits();
        List<String> teams =
                incident.culpritTeams(names).stream().map(KeyText::escaped).toList();
        boolean areNamed =
                cause.filter(finding -> finding.kind().blamesItsClients()).isPresent();
        if (!culprits.isEmpty() && !areNamed) {
            sentences.add(findings.culprit(culprits.getFirst()));
        }
        if (!teams.isEmpty()) {
            sentences.add(texts.text("culprit.team", culprits.size(), list(teams), teams.size()));
        }
        return String.join(" ", sentences);
    }

    /** Returns the next step. */
    public String advice(Incident incident) {
        if (!incident.isPresent()
                || (incident.finding().isEmpty() && presentHarm(incident).isEmpty())) {
            return texts.text("advice.quiet");
        }
        return incident.finding()
                .filter(finding -> finding.kind() != FindingKind.DEGRADED
                        || incident.culprits().isEmpty())
                .map(findings::advice)
                .orElseGet(
                        () -> findings.adviceWithoutCause(!incident.culprits().isEmpty()));
    }

    /** The harm may have stopped while a critical finding keeps the incident present. */
    private static Optional<Suffering> presentHarm(Incident incident) {
        return incident.harm().filter(harm -> harm.isPresentAt(incident.lastNanos()));
    }

    private String list(List<String> all) {
        String some = String.join(", ", all.subList(0, Math.min(MAX_NAMED, all.size())));
        return all.size() > MAX_NAMED ? texts.text("list.more", some, all.size() - MAX_NAMED) : some;
    }

    private String time(long nanos) {
        return Formats.moment(now.wallMillisAt(nanos), now.nowWallMillis());
    }
}
