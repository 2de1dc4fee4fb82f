package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.SeverityStyles;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentFindings;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.analysis.incidents.Past;
import io.ticketing.app.operations.analysis.incidents.PastGroup;
import io.ticketing.app.operations.analysis.incidents.RecordedNames;
import io.ticketing.app.operations.analysis.incidents.Trend;
import io.ticketing.app.operations.analysis.incidents.WatchedTime;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.KeyText;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** What a row of the past, or a group of them, says in each column, in the current language. A text is made only on request. */
final class PastCells {
    private static final LinkedText.Part BLANK = new LinkedText.Part("", Optional.empty());
    private static final Texts texts = Texts.forPackageOf(PastCells.class);

    private final Map<PastColumn, Supplier<LinkedText.Part>> cells = new EnumMap<>(PastColumn.class);
    private final PastGroup group;
    private final OverviewSnapshot snapshot;
    private final OverviewRange range;
    private Ikon icon = MaterialDesignL.LOCK_OPEN_VARIANT_OUTLINE;
    private Supplier<String> state = () -> "";

    PastCells(PastGroup group, OverviewSnapshot snapshot, OverviewRange range) {
        this.group = group;
        this.snapshot = snapshot;
        this.range = range;
        put(PastColumn.BEGAN, () -> snapshot.time(group.newest().sinceNanos()));
        put(PastColumn.FAILED, () -> group.failed() == 0 ? "" : Formats.count(group.failed()));
        cells.put(PastColumn.CULPRIT, this::culprit);
        switch (group.newest()) {
            case Past.OfIncident(IncidentList.Row row) -> fill(row);
            case Past.OfFinding(Finding finding, List<ExplainedRelease> releases) -> fill(finding, releases);
            case Past.OfReleases(List<ExplainedRelease> releases) -> fill(releases);
            case Past.Unwatched(WatchedTime.Period period) -> fill(period);
        }
        if (group.size() > 1) {
            put(PastColumn.LASTED, () -> group.lastedNanos() == 0 ? "" : Formats.roughDuration(group.lastedNanos()));
        }
        group.trend().ifPresent(this::fill);
    }

    LinkedText.Part get(PastColumn column) {
        return cells.getOrDefault(column, () -> BLANK).get();
    }

    boolean isGap() {
        return group.newest() instanceof Past.Unwatched;
    }

    boolean hasRisen() {
        return group.trend().filter(Trend::hasRisen).isPresent();
    }

    /** Returns the arrow of a clear trend. */
    Optional<Ikon> direction() {
        return hasRisen()
                ? Optional.of(MaterialDesignT.TRENDING_UP)
                : group.trend().filter(Trend::hasFallen).map(_ -> MaterialDesignT.TRENDING_DOWN);
    }

    /** Says which periods the trend compares, or returns an empty string. */
    String trendSentence() {
        return group.trend()
                .map(trend -> {
                    String both =
                            texts.text("past.compared." + range.compared(), count(trend.last()), count(trend.before()));
                    boolean isWhole = trend.last().isWhole() && trend.before().isWhole();
                    return isWhole ? both : texts.text("past.compared.partly", both);
                })
                .orElse("");
    }

    Ikon icon() {
        return icon;
    }

    /** Returns the word that the icon stands for. */
    String state() {
        return state.get();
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
        state = () -> rows.state(incident);
        put(PastColumn.BEGAN, () -> rows.began(incident));
        put(PastColumn.LASTED, () -> rows.duration(incident));
        cells.put(PastColumn.SUBJECT, () -> subjectOf(incident, rows));
        putOutcome(() -> rows.outcome(row));
        if (group.size() == 1) {
            put(PastColumn.TITLE, () -> rows.title(incident));
            put(PastColumn.TEAM, () -> rows.team(incident));
        } else {
            put(PastColumn.TITLE, () -> snapshot.formatter().title(IncidentFindings.recorded(incident)));
            put(
                    PastColumn.TEAM,
                    () -> incidents()
                            .map(rows::teamOf)
                            .filter(team -> !team.isEmpty())
                            .distinct()
                            .map(KeyText::escaped)
                            .collect(Collectors.joining(", ")));
        }
    }

    private Stream<IncidentRecord> incidents() {
        return group.members().stream()
                .flatMap(past -> past instanceof Past.OfIncident(IncidentList.Row row)
                        ? Stream.of(row.incident())
                        : Stream.empty());
    }

    /** Names the host that was blamed most often, and counts the others. */
    private LinkedText.Part culprit() {
        List<String> hosts = group.culprits();
        if (hosts.isEmpty()) {
            return BLANK;
        }
        String host = hosts.getFirst();
        NameLookup names = incidents()
                .filter(incident -> incident.blamed().contains(host))
                .findFirst()
                .<NameLookup>map(incident -> new RecordedNames(snapshot.lookup(), incident))
                .orElse(snapshot.lookup());
        return new LinkedText.Part(
                andMore(names.client(host), hosts.size() - 1),
                Optional.of(host).filter(known -> !known.isEmpty()).map(Subject.OfAddress::new));
    }

    private void fill(Finding finding, List<ExplainedRelease> releases) {
        FindingFormatter formatter = snapshot.formatter();
        icon = SeverityStyles.icon(finding.severity());
        state = () -> formatter.severity(finding.severity());
        boolean isEstimated = finding.kind().isEstimated();
        put(PastColumn.BEGAN, () -> formatter.time(finding.sinceNanos(), isEstimated));
        put(
                PastColumn.LASTED,
                () -> isEstimated ? Formats.roughDuration(group.lastedNanos()) : Formats.duration(group.lastedNanos()));
        put(PastColumn.TITLE, () -> formatter.title(finding));
        cells.put(PastColumn.SUBJECT, () -> new LinkedText.Part(formatter.subject(finding), subjectOf(finding)));
        put(
                PastColumn.TEAM,
                () -> finding.keys().stream()
                        .findFirst()
                        .flatMap(key -> snapshot.lookup().ofKey(key.text()))
                        .map(service -> KeyText.escaped(service.team()))
                        .orElse(""));
        putOutcome(() ->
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
        put(PastColumn.TITLE, () -> snapshot.rows().releaseTitle());
        cells.put(
                PastColumn.SUBJECT,
                () -> new LinkedText.Part(
                        andMore(KeyText.escaped(first.key()), releases.size() - 1),
                        Optional.of(new Subject.OfKey(first.key()))));
        putOutcome(() -> snapshot.rows().released(releases));
    }

    private void fill(WatchedTime.Period gap) {
        icon = MaterialDesignE.EYE_OFF_OUTLINE;
        put(PastColumn.LASTED, () -> Formats.seconds(group.lastedNanos()));
        put(
                PastColumn.TITLE,
                () -> group.size() == 1
                        ? texts.text("past.unwatched", snapshot.time(gap.untilNanos()))
                        : texts.text("past.unwatched.often", group.size()));
    }

    private void fill(Trend trend) {
        put(PastColumn.TIMES, () -> Formats.count(group.size()));
        put(
                PastColumn.TREND,
                () -> range.compared() == range || trend.before().isUnknown()
                        ? count(trend.before())
                        : texts.text("past.course", count(trend.before()), count(trend.last())));
    }

    private static String count(Trend.Count count) {
        if (count.isUnknown()) {
            return texts.text("past.unknown");
        }
        String seen = Formats.count(count.seen());
        return count.isWhole() ? seen : texts.text("past.at.least", seen);
    }

    private static String andMore(String first, long others) {
        return others == 0 ? first : texts.text("past.more", first, others);
    }

    /** A group says only how its newest member ended. A note follows, because it often has the true cause. */
    private void putOutcome(Supplier<String> outcome) {
        put(PastColumn.OUTCOME, () -> {
            boolean isGroup = group.size() > 1;
            Optional<String> ending = Optional.of(outcome.get())
                    .filter(text -> !text.isEmpty())
                    .map(text -> isGroup ? texts.text("past.outcome.latest", text) : text);
            Optional<String> note =
                    group.newestNote().map(newest -> snapshot.rows().noted(newest, isGroup));
            return Stream.concat(ending.stream(), note.stream()).collect(Collectors.joining(" · "));
        });
    }

    private void put(PastColumn column, Supplier<String> text) {
        cells.put(column, () -> new LinkedText.Part(text.get(), Optional.empty()));
    }
}
