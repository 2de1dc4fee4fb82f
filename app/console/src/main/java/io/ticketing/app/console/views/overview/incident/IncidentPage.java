package io.ticketing.app.console.views.overview.incident;

import io.ticketing.app.console.kit.Charts;
import io.ticketing.app.console.views.actions.ActionColumns;
import io.ticketing.app.console.views.actions.ActionRow;
import io.ticketing.app.console.views.actions.audit.AuditRow;
import io.ticketing.app.console.views.overview.ActivityCharts.Metric;
import io.ticketing.app.console.views.overview.FindingContacts;
import io.ticketing.app.console.views.overview.MarkerSymbol;
import io.ticketing.app.console.views.overview.OverviewSnapshot;
import io.ticketing.app.console.views.overview.PeriodCharts;
import io.ticketing.app.console.views.overview.ReportTopic;
import io.ticketing.app.console.views.overview.Verdict;
import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.columns.Column;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.columns.EventColumns;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.Html;
import io.ticketing.app.operations.output.drawing.LineChart;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.recording.replay.RecordingCoverage.Period;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.shell.Shell;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Renders one incident as an HTML page in the console's language: its story, and then what is left of its time. The page has
 * a bounded size and states what it omits. Each instance is used once, on any thread.
 */
final class IncidentPage {
    private static final String STYLE = """
            body { font: 15px/1.5 "IBM Plex Sans", system-ui, sans-serif; font-variant-numeric: tabular-nums;
                   color: var(--TEXT); background: var(--SURFACE);
                   max-width: 64rem; margin: 2rem auto; padding: 0 1.5rem; overflow-wrap: anywhere }
            h1 { font-size: 1.5rem; line-height: 1.3; margin: 0 } h1.open { color: var(--ALARM) }
            h2 { font-size: 1.15rem; margin: 1.6rem 0 .3rem } h3 { font-size: 1rem; margin: 0 } p { margin: .3rem 0 }
            article { margin: .6rem 0; padding: .6rem 1rem; break-inside: avoid; border: 1px solid var(--LINE); border-radius: 6px }
            dl { display: grid; grid-template-columns: 8rem 1fr; gap: 0 1rem; margin: .3rem 0 } dd { margin: 0 }
            a { color: var(--ACCENT) } small, th, dt { color: var(--MUTED) }
            summary { cursor: pointer; font-weight: 600; margin-top: .6rem }
            .charts { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(24rem, 100%), 1fr)); gap: 1rem; margin: .6rem 0 }
            figure { margin: 0; padding: .5rem .75rem; border: 1px solid var(--LINE); border-radius: 6px; break-inside: avoid }
            figcaption { font-weight: 600 } svg { width: 100%; height: auto } rect { shape-rendering: crispEdges }
            .rows { overflow: auto } table { border-collapse: collapse; width: 100%; font-size: .87rem; overflow-wrap: normal }
            th, td { text-align: left; font-weight: 400; padding: .15rem 1rem .15rem 0; border-bottom: 1px solid var(--TRACK) }
            """;

    private static final List<Metric> METRICS = List.of(Metric.WAITING, Metric.WAIT, Metric.GRANTS, Metric.REFUSALS);

    /** These columns of actions and events would make a table wider than the page. */
    private static final Set<String> NEEDLESS_COLUMNS = Set.of("server", "node", "after", "detail", "owner");

    private static final int MAX_ACTIONS = 50;
    private static final double CHART_WIDTH = 480;
    private static final double CHART_HEIGHT = 140;
    private static final long MINUTE_MILLIS = TimeUnit.MINUTES.toMillis(1);

    private final Texts texts = Texts.forPackageOf(IncidentPage.class);
    private final Incident incident;
    private final OverviewSnapshot snapshot;
    private final Html html;

    IncidentPage(Incident incident) {
        this.incident = incident;
        this.snapshot = incident.snapshot();
        this.html = new Html(texts.text("title", incident.headline(), date()), incident.colours(), STYLE);
    }

    private String date() {
        return Formats.date(incident.isTrouble() ? incident.during().fromMillis() : incident.nowMillis());
    }

    /** Returns the complete page. */
    String write(AuditFile audit, IncidentRecording recording, RecordedEvidence evidence) {
        Target server = incident.server();
        hint(texts.text(
                "origin",
                server.name().equals(server.clientText())
                        ? server.name()
                        : server.name() + " (" + server.clientText() + ")",
                date(),
                Formats.zonedDateTime(Instant.ofEpochMilli(incident.nowMillis()))));
        story();
        actions(audit);
        html.text("h2", texts.text("evidence"));
        PeriodCharts.of(snapshot, incident.journal(), incident.around(), incident.during())
                .ifPresentOrElse(this::charts, () -> paragraphs(texts.text("charts.none")));
        evidence.timeline().ifPresent(drawing -> folded(texts.text("timeline"), () -> html.drawing(drawing)));
        events(evidence);
        html.text("h2", texts.text("recording"));
        recording.sentences().forEach(this::paragraphs);
        if (recording instanceof IncidentRecording.Written written) {
            html.link(URI.create(written.fileName()), written.fileName());
            paragraphs(texts.text("recording.open", Shell.ANY.line(written.fileName())));
        }
        return html.done();
    }

    private void story() {
        switch (incident.topic()) {
            case ReportTopic.OfIncident(IncidentList.Row row) ->
                new IncidentStory(html, row, snapshot.lookup(), snapshot.now()).write();
            case ReportTopic.OfFinding(Finding finding, List<ExplainedRelease> releases) -> {
                describe(finding);
                html.text("h2", texts.text("done"));
                snapshot.rows().releaseSentences(releases).forEach(this::paragraphs);
            }
            case ReportTopic.LastHour _ -> {
                Verdict verdict = Verdict.of(snapshot);
                html.text("h1", verdict.headline());
                paragraphs(verdict.fault(), verdict.scope());
                html.text("h2", texts.text("done"));
            }
        }
    }

    private void describe(Finding finding) {
        FindingFormatter words = snapshot.formatter();
        html.text("h1", incident.headline());
        hint(String.join(" · ", words.severity(finding.severity()), snapshot.when(finding)));
        paragraphs(words.summary(finding), words.advice(finding), FindingContacts.line(finding, snapshot.lookup()));
        html.within("dl", () -> IncidentStory.contacts(html, FindingContacts.services(finding, snapshot.lookup())));
    }

    private void actions(AuditFile file) {
        try {
            List<ActionRow> all = incident.actionsIn(file, incident.around()).stream()
                    .filter(row -> !isTold(row))
                    .map(ActionRow::of)
                    .toList();
            paragraphs(texts.text(all.isEmpty() ? "audit.none" : "audit", period(incident.around())));
            table(
                    ActionColumns.complete(incident.names()),
                    all.stream().limit(MAX_ACTIONS).toList());
            more(all.size() - (long) MAX_ACTIONS);
        } catch (IOException unreadable) {
            paragraphs(Texts.localized(AppProblem.of("file.unreadable", file.path(), unreadable)));
        }
    }

    private boolean isTold(AuditRow row) {
        return IncidentFiles.isForceRelease(row)
                && incident.releases().stream()
                        .anyMatch(release ->
                                release.key().text().equals(row.asked().key())
                                        && Long.toUnsignedString(release.fencingToken())
                                                .equals(row.asked().tokenSeen()));
    }

    private String period(Period period) {
        return IncidentRecording.period(period, incident.nowMillis());
    }

    private void charts(PeriodCharts charts) {
        List<LineChart.Marker> markers = new ArrayList<>();
        List<String> legend =
                new ArrayList<>(List.of(texts.text(charts.isOfMinutes() ? "charts.minutes" : "charts.analysed")));
        long sinceMillis = incident.during().fromMillis();
        if (incident.isTrouble() && charts.firstMillis() > sinceMillis + MINUTE_MILLIS) {
            legend.add(texts.text("charts.late", Formats.moment(charts.firstMillis(), incident.nowMillis())));
        } else if (incident.isTrouble()) {
            MarkerSymbol began =
                    incident.topic() instanceof ReportTopic.OfIncident ? MarkerSymbol.INCIDENT : MarkerSymbol.FINDING;
            markers.add(began.at(Math.max(sinceMillis, charts.firstMillis())));
            legend.add(began.explained());
        }
        if (!incident.releases().isEmpty()) {
            incident.releases()
                    .forEach(release ->
                            markers.add(MarkerSymbol.FORCED.at(snapshot.now().wallMillisAt(release.atNanos()))));
            legend.add(MarkerSymbol.FORCED.explained());
        }
        hint(String.join(" ", legend));
        html.within("div class=charts", () -> METRICS.forEach(metric -> draw(metric, charts.chart(metric, markers))));
    }

    private void draw(Metric metric, LineChart chart) {
        DrawingBuilder builder = new DrawingBuilder(CHART_WIDTH, CHART_HEIGHT, Charts.EM);
        chart.draw(builder);
        html.within("figure", () -> {
            html.text("figcaption", metric.title());
            html.drawing(builder.build());
        });
    }

    private void events(RecordedEvidence evidence) {
        if (evidence.first().isEmpty()) {
            paragraphs(texts.text("events.none"));
            return;
        }
        folded(texts.text(incident.keys().isEmpty() ? "events.all" : "events"), () -> {
            hint(texts.text("events.hint"));
            if (evidence.leftOut() == 0) {
                table(
                        EventColumns.ALL,
                        Stream.concat(evidence.first().stream(), evidence.last().stream())
                                .toList());
            } else {
                table(EventColumns.ALL, evidence.first());
                more(evidence.leftOut());
                table(EventColumns.ALL, evidence.last());
            }
        });
    }

    private void folded(String title, Runnable content) {
        html.within("details", () -> {
            html.text("summary", title);
            content.run();
        });
    }

    private void paragraphs(String... all) {
        Stream.of(all).filter(text -> !text.isEmpty()).forEach(text -> html.text("p", text));
    }

    private void hint(String text) {
        html.within("p", () -> html.text("small", text));
    }

    private void more(long count) {
        if (count > 0) {
            hint(texts.text("more", count));
        }
    }

    /** Writes the rows with those of the screen's columns in which they have something. */
    private <R> void table(Columns<R> columns, List<R> rows) {
        if (rows.isEmpty()) {
            return;
        }
        List<Column<R>> shown = columns.onScreen().stream()
                .filter(column -> !NEEDLESS_COLUMNS.contains(column.id()))
                .filter(column ->
                        rows.stream().anyMatch(row -> !cell(column, row).isEmpty()))
                .toList();
        html.within(
                "div class=rows",
                () -> html.within("table", () -> {
                    html.within("tr", () -> shown.forEach(column -> html.text("th", columns.title(column.id()))));
                    for (R row : rows) {
                        html.within("tr", () -> shown.forEach(column -> html.text("td", cell(column, row))));
                    }
                }));
    }

    private <R> String cell(Column<R> column, R row) {
        return column.text(row, snapshot.now().nowNanos(), incident.names());
    }
}
