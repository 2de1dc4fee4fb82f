package io.ticketing.app.console.views.overview.incident;

import io.ticketing.app.console.views.actions.audit.AuditRow;
import io.ticketing.app.console.views.overview.OverviewSnapshot;
import io.ticketing.app.console.views.overview.ReportTopic;
import io.ticketing.app.console.views.overview.Verdict;
import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.action.audit.AuditLine;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.RecordedNames;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.recording.replay.RecordingCoverage.Period;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What the user has chosen to save, and what the console knew at that moment. Periods are by the window's wall clock.
 * Instances are immutable.
 *
 * @param journal the server's whole journal, also while the window has gone back
 * @param colours the colors of the console's theme in CSS notation
 */
record Incident(ReportTopic topic, OverviewSnapshot snapshot, Journal journal, Map<ThemeColour, String> colours) {
    private static final long HOUR_MILLIS = TimeUnit.HOURS.toMillis(1);

    /** A reader, and the diagnosis of a replay, must see what was normal. */
    private static final long BEFORE_MILLIS = TimeUnit.MINUTES.toMillis(10);

    private static final long AFTER_MILLIS = TimeUnit.MINUTES.toMillis(5);

    /** The trouble and its events are dated by different clocks. */
    static final long SLACK_MILLIS = TimeUnit.SECONDS.toMillis(2);

    Target server() {
        return snapshot.state().target().orElseThrow();
    }

    long nowMillis() {
        return snapshot.now().nowWallMillis();
    }

    String headline() {
        return switch (topic) {
            case ReportTopic.OfIncident(IncidentList.Row row) ->
                IncidentStory.headline(row.incident(), snapshot.rows());
            case ReportTopic.OfFinding(Finding finding, var _) -> IncidentStory.headline(finding, snapshot.formatter());
            case ReportTopic.LastHour _ -> Verdict.of(snapshot).headline();
        };
    }

    NameLookup names() {
        return topic instanceof ReportTopic.OfIncident(IncidentList.Row row)
                ? new RecordedNames(snapshot.lookup(), row.incident())
                : snapshot.lookup();
    }

    boolean isTrouble() {
        return !(topic instanceof ReportTopic.LastHour);
    }

    boolean goesOn() {
        return switch (topic) {
            case ReportTopic.OfIncident(IncidentList.Row row) -> row.incident().goesOn();
            case ReportTopic.OfFinding(Finding finding, var _) -> finding.goesOn();
            case ReportTopic.LastHour _ -> true;
        };
    }

    /** Returns the time of the trouble itself. */
    Period during() {
        return switch (topic) {
            case ReportTopic.OfIncident(IncidentList.Row row) ->
                between(row.incident().sinceNanos(), row.incident().lastNanos());
            case ReportTopic.OfFinding(Finding finding, var _) ->
                between(finding.sinceNanos(), finding.lastNanos(snapshot.now().nowNanos()));
            case ReportTopic.LastHour _ -> new Period(nowMillis() - HOUR_MILLIS, nowMillis());
        };
    }

    private Period between(long sinceNanos, long lastNanos) {
        return new Period(
                snapshot.now().wallMillisAt(sinceNanos),
                goesOn() ? nowMillis() : snapshot.now().wallMillisAt(lastNanos));
    }

    /** Returns the time of the trouble with some minutes before it, and after it at least until its alert closed. */
    Period around() {
        Period during = during();
        long closedMillis = topic instanceof ReportTopic.OfIncident(IncidentList.Row row)
                ? snapshot.now().wallMillisAt(row.incident().knownNanos()) + SLACK_MILLIS
                : during.toMillis();
        return new Period(
                during.fromMillis() - (isTrouble() ? BEFORE_MILLIS : 0),
                Math.min(nowMillis(), Math.max(closedMillis, during.toMillis() + AFTER_MILLIS)));
    }

    /** Returns the time to record. A window that has gone back does not know how a trouble went on, but the history does. */
    Period recorded() {
        Period around = around();
        return around.toMillis() < nowMillis() ? around : new Period(around.fromMillis(), nowMillis() + HOUR_MILLIS);
    }

    /** Returns the moment at which the recording opens, which is the last one that shows the trouble. */
    long openingMillis() {
        Period during = during();
        return goesOn() ? nowMillis() : Math.max(during.fromMillis(), during.toMillis() - SLACK_MILLIS);
    }

    /** Returns the keys that the trouble names, the most important first. Trouble of the whole service has none. */
    List<Key> keys() {
        return switch (topic) {
            case ReportTopic.OfIncident(IncidentList.Row row) -> keysOf(row.incident());
            case ReportTopic.OfFinding(Finding finding, var _) -> List.copyOf(finding.keys());
            case ReportTopic.LastHour _ -> List.of();
        };
    }

    private static List<Key> keysOf(IncidentRecord incident) {
        return Stream.concat(
                        Stream.concat(incident.cause().stream(), incident.causes().stream())
                                .flatMap(cause -> cause.keys().stream()),
                        incident.key().stream())
                .distinct()
                .toList();
    }

    List<ExplainedRelease> releases() {
        return switch (topic) {
            case ReportTopic.OfIncident(IncidentList.Row row) -> row.releases();
            case ReportTopic.OfFinding(var _, List<ExplainedRelease> releases) -> releases;
            case ReportTopic.LastHour _ -> List.of();
        };
    }

    /**
     * Returns what was done from this machine on this server in a period, oldest first. The page is shared with other
     * people, who must not learn what was done on other servers.
     */
    List<AuditRow> actionsIn(AuditFile file, Period period) throws IOException {
        return AuditRow.of(file.read().lines()).reversed().stream()
                .filter(row -> belongsToServer(row.asked())
                        && row.wallMillis().stream()
                                .anyMatch(millis ->
                                        millis >= period.fromMillis() && millis <= period.toMillis() + SLACK_MILLIS))
                .toList();
    }

    /**
     * Returns whether an audit line is about this server. It compares the node's address or, for a request that was
     * made while disconnected and so has no node, the name of the saved server.
     */
    private boolean belongsToServer(AuditLine line) {
        return line.node().isEmpty()
                ? line.profile().equals(server().name())
                : Stream.concat(server().clients().stream(), snapshot.state().clientAddresses().stream())
                        .anyMatch(node -> node.toString().equals(line.node()));
    }
}
