package io.ticketing.app.console.views.overview.incident;

import io.ticketing.app.console.kit.Charts;
import io.ticketing.app.console.views.actions.ActionColumns;
import io.ticketing.app.console.views.actions.ActionRow;
import io.ticketing.app.console.views.overview.ActivityCharts;
import io.ticketing.app.console.views.overview.FindingChart;
import io.ticketing.app.console.views.overview.FindingContacts;
import io.ticketing.app.console.views.overview.OverviewSnapshot;
import io.ticketing.app.console.views.overview.Verdict;
import io.ticketing.app.console.views.overview.alarms.AlarmColumns;
import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.analysis.Statistic;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.blocking.Blocker;
import io.ticketing.app.operations.analysis.statistics.blocking.Blockers;
import io.ticketing.app.operations.columns.Column;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.columns.EventColumns;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.Html;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.shell.Shell;
import java.io.IOException;
import java.net.URI;
import java.time.ZoneId;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders an incident as an HTML page in the console's language. The page has a bounded size and states what it omits.
 * Each instance is used once, on any thread.
 */
final class IncidentPage {
    private static final String STYLE = """
            body { font: 15px/1.5 "IBM Plex Sans", system-ui, sans-serif; font-variant-numeric: tabular-nums;
                   color: var(--TEXT); background: var(--SURFACE);
                   max-width: 76rem; margin: 2rem auto; padding: 0 1.5rem; overflow-wrap: anywhere }
            header, article { --tone: var(--MUTED) } header p, article p { margin: .2rem 0 } header { margin-bottom: 1rem }
            article { display: flex; flex-wrap: wrap; gap: .5rem 1.5rem; margin: .6rem 0; padding: .7rem 1rem; break-inside: avoid;
              border: 1px solid var(--LINE); border-left: 4px solid var(--tone); border-radius: 6px }
            article > div { flex: 3 1 26rem } article figure { flex: 1 1 18rem; max-width: 24rem } article figcaption { font-weight: 400 }
            h3 { font-size: 1.05rem; margin: 0 } h3 small { font-weight: 400; margin-left: .6rem } h1, h3 span { color: var(--tone) }
            .CRITICAL { --tone: var(--ALARM) } .WARNING { --tone: var(--WAITING) } .NOTICE { --tone: var(--ACCENT) } .CALM { --tone: var(--HELD) }
            h1 { font-size: 1.5rem; line-height: 1.3; margin: 0 0 .5rem } h2 { font-size: 1.15rem; margin: 2rem 0 .5rem }
            a { color: var(--ACCENT) } small, th { color: var(--MUTED) } summary { cursor: pointer }
            .charts { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(28rem, 100%), 1fr)); gap: 1rem; margin-top: 1.5rem }
            .charts figure { padding: .5rem .75rem; border: 1px solid var(--LINE); border-radius: 6px }
            figure { margin: 0 } figcaption { font-weight: 600 } svg { width: 100%; height: auto }
            rect { shape-rendering: crispEdges }
            details details, details ul { margin: 0 0 0 .3rem; padding-left: 1.3rem; border-left: 1px solid var(--LINE); list-style: none }
            li details { margin: 0 } body > details > summary { font-weight: 600; margin-top: .4rem }
            table { border-collapse: collapse; width: 100%; font-size: .87rem; overflow-wrap: normal }
            th, td { text-align: left; font-weight: 400; padding: .15rem 1rem .15rem 0; border-bottom: 1px solid var(--TRACK) }
            @media screen { .rows, details ul { max-height: 19rem; overflow: auto } }
            """;

    private static final int MAX_FINDINGS = 50;
    private static final int MAX_BLOCKERS = 20;
    private static final int MAX_ROWS = 300;
    private static final double CHART_WIDTH = 580;
    private static final double CHART_HEIGHT = 150;
    private static final double EVIDENCE_WIDTH = 340;
    private static final double EVIDENCE_HEIGHT = 100;

    private final Texts texts = Texts.forPackageOf(IncidentPage.class);
    private final Incident incident;
    private final OverviewSnapshot snapshot;
    private final String title;
    private final Html html;

    IncidentPage(Incident incident) {
        this.incident = incident;
        this.snapshot = incident.snapshot();
        this.title = texts.text(
                "title",
                incident.server().name(),
                incident.server().clientText(),
                Formats.dateTime(incident.moment()),
                ZoneId.systemDefault().getId());
        this.html = new Html(title, incident.colours(), STYLE);
    }

    /** Returns the complete page. */
    String write(Optional<Drawing> timeLine, AuditFile audit, IncidentRecording recording) {
        html.within("p", () -> html.text("small", title));
        findings();
        charts();
        blockers();
        html.text("h2", texts.text("timeline"));
        timeLine.ifPresentOrElse(html::drawing, () -> sayWhyEmpty(Statistic.TIMELINE));
        alarms();
        table(texts.text("events"), EventColumns.ALL, events());
        audit(audit);
        html.text("h2", texts.text("recording"));
        recording.sentences().forEach(this::paragraphs);
        if (recording instanceof IncidentRecording.Written written) {
            html.link(URI.create(written.fileName()), written.fileName());
            html.text("p", texts.text("recording.open", Shell.ANY.line(written.fileName())));
        }
        return html.done();
    }

    private void findings() {
        Verdict verdict = Verdict.of(snapshot);
        html.within("header class=" + verdict.level(), () -> {
            html.text("h1", verdict.headline());
            paragraphs(verdict.fault(), verdict.scope());
        });
        Diagnosis diagnosis = snapshot.diagnosis();
        findings(snapshot.activeFindings());
        incidents();
        if (!diagnosis.ended().isEmpty()) {
            html.text("h2", texts.text("ended"));
            html.text("small", texts.text("ended.hint"));
            findings(snapshot.endedFindings());
        }
    }

    /** Lists the incidents and force releases of the time that the recording may cover, as the Overview words them. */
    private void incidents() {
        IncidentList list = snapshot.insight().list().since(snapshot.now().nowNanos() - TimeWindow.HOUR.nanos());
        if (list.incidents().isEmpty() && list.releases().isEmpty()) {
            return;
        }
        IncidentRowFormatter formatter = new IncidentRowFormatter(snapshot.lookup(), snapshot.now());
        html.text("h2", texts.text("incidents"));
        list.incidents().stream().limit(MAX_FINDINGS).forEachOrdered(row -> {
            String tone = row.incident().state().isOpen() ? "article class=WARNING" : "article";
            html.within(tone, () -> html.within("div", () -> describe(row, formatter)));
        });
        more(list.incidents().size() - MAX_FINDINGS);
        List<String> others = formatter.releaseSentences(list.releases());
        others.stream().limit(MAX_FINDINGS).forEachOrdered(this::paragraphs);
        more(others.size() - MAX_FINDINGS);
    }

    private void describe(IncidentList.Row row, IncidentRowFormatter formatter) {
        IncidentRecord told = row.incident();
        html.within("h3", () -> {
            html.text("span", formatter.subject(told));
            html.text(
                    "small",
                    Stream.of(
                                    formatter.state(told),
                                    formatter.began(told),
                                    formatter.duration(told),
                                    formatter.team(told))
                            .filter(part -> !part.isEmpty())
                            .collect(Collectors.joining(" · ")));
        });
        paragraphs(formatter.harm(told), formatter.cause(told), formatter.ending(row));
        formatter.releaseSentences(row.releases()).forEach(this::paragraphs);
    }

    private void findings(List<Finding> all) {
        for (Finding finding : all.subList(0, Math.min(MAX_FINDINGS, all.size()))) {
            html.within(finding.isActive() ? "article class=" + finding.severity() : "article", () -> {
                html.within("div", () -> describe(finding));
                FindingChart.of(finding, snapshot).ifPresent(this::draw);
            });
        }
        more(all.size() - MAX_FINDINGS);
    }

    private void describe(Finding finding) {
        FindingFormatter formatter = snapshot.formatter();
        html.within("h3", () -> {
            html.text("span", formatter.title(finding));
            html.text("small", formatter.severity(finding.severity()) + " · " + snapshot.when(finding));
        });
        paragraphs(formatter.summary(finding), formatter.advice(finding), snapshot.answer(finding));
        html.text("small", FindingContacts.line(finding, snapshot.lookup()));
        for (Service service : FindingContacts.services(finding, snapshot.lookup())) {
            html.within("p", () -> {
                html.text("small", service.summary());
                service.runbookLink().ifPresent(page -> html.link(page, texts.text("runbook")));
            });
        }
    }

    private void paragraphs(String... all) {
        Stream.of(all).filter(text -> !text.isEmpty()).forEach(text -> html.text("p", text));
    }

    private void draw(FindingChart chart) {
        DrawingBuilder builder = new DrawingBuilder(EVIDENCE_WIDTH, EVIDENCE_HEIGHT, Charts.EM);
        chart.chart().draw(builder);
        html.within("figure", () -> {
            html.within("figcaption", () -> html.text("small", chart.title()));
            html.drawing(builder.build());
        });
    }

    private void charts() {
        ActivityCharts charts = new ActivityCharts(snapshot);
        html.within("div class=charts", () -> {
            for (ActivityCharts.Metric metric : ActivityCharts.Metric.values()) {
                DrawingBuilder builder = new DrawingBuilder(CHART_WIDTH, CHART_HEIGHT, Charts.EM);
                charts.draw(metric, builder);
                html.within("figure", () -> {
                    html.text(
                            "figcaption",
                            metric.title() + ": " + ActivityCharts.formatValue(metric, charts.now(metric)));
                    html.drawing(builder.build());
                });
            }
        });
        html.within("details", () -> {
            html.within("summary", () -> html.text("small", charts.legend()));
            html.within("ul", () -> charts.notes().forEach(note -> html.text("li", note.description())));
        });
    }

    private void sayWhyEmpty(Statistic statistic) {
        String why = snapshot.insight().isAwaited() ? "awaited" : "missing";
        html.text("p", texts.text(snapshot.insight().missing().contains(statistic) ? why : "none"));
    }

    private void alarms() {
        if (snapshot.hasStopped()) {
            html.text("h2", texts.text("alarms"));
            html.text("p", texts.text("missing"));
        } else {
            table(texts.text("alarms"), new AlarmColumns(snapshot.lookup()), snapshot.allAlarms());
        }
    }

    private void blockers() {
        Blockers all = snapshot.insight().blockers();
        html.text("h2", texts.text("blockers"));
        if (all.worst().isEmpty()) {
            sayWhyEmpty(Statistic.BLOCKERS);
        }
        int shown = Math.min(MAX_BLOCKERS, all.worst().size());
        for (int place = 0; place < shown; place++) {
            Blocker blocker = all.worst().get(place);
            ObservedHolder holder = blocker.holder();
            html.within(place == 0 ? "details open" : "details", () -> {
                html.text(
                        "summary",
                        texts.text(
                                holder.presence() == ObservedHolder.Presence.GONE ? "blocker.gone" : "blocker",
                                blocker.client().name(snapshot.lookup()),
                                blocker.direct(),
                                blocker.indirect(),
                                Formats.duration(blocker.causedNanos()),
                                snapshot.time(blocker.sinceNanos())));
                blocker.keys().forEach(this::tree);
            });
        }
        more(all.worst().size() - shown + all.leftOut());
    }

    private void tree(Blocker.BlockedKey key) {
        html.within("details open", () -> {
            html.text("summary", texts.text("blocked", snapshot.lookup().key(key.key()), key.waiting()));
            html.within("ul", () -> key.victims().forEach(this::victim));
            more(key.unlisted());
        });
    }

    private void victim(Blocker.BlockedClient client) {
        html.within("li", () -> {
            html.text(
                    "span",
                    texts.text("victim", client.client().name(snapshot.lookup()), snapshot.time(client.sinceNanos())));
            client.keys().forEach(this::tree);
        });
    }

    /** Returns the events of the incident's keys, newest first, or the events of all keys if the incident has none. */
    private List<EventLine> events() {
        Set<Key> keys = Set.copyOf(incident.keys());
        Set<Map.Entry<String, List<Key>>> refused = new HashSet<>();
        return incident.events().reversed().stream()
                .filter(line -> !(line instanceof EventLine.OfEvent(ReportedEvent event, var _))
                        || ((keys.isEmpty() || !Collections.disjoint(keys, event.keys()))
                                && isWorthARow(event, refused)))
                .toList();
    }

    /**
     * Returns whether an event is worth listing. The arrival of a request is not, because its outcome has the same
     * information. Nor are repeated refusals of one client, which would crowd out all other events.
     */
    private static boolean isWorthARow(ReportedEvent event, Set<Map.Entry<String, List<Key>>> refused) {
        return switch (event.kind()) {
            case ACQUIRE_REQUESTED, RELEASE_REQUESTED -> false;
            case TIMED_OUT, BUSY -> refused.add(Map.entry(event.address(), event.keys()));
            case QUEUED, GRANTED, RELEASED, EXPIRED, GRANT_RETURNED, WAITER_DROPPED, NOT_CURRENT -> true;
        };
    }

    private void audit(AuditFile file) {
        try {
            table(
                    texts.text("audit"),
                    ActionColumns.complete(snapshot.lookup()),
                    incident.actionsIn(file, incident.moment()).stream()
                            .map(ActionRow::of)
                            .toList());
        } catch (IOException unreadable) {
            html.text("h2", texts.text("audit"));
            html.text("p", Texts.localized(AppProblem.of("file.unreadable", file.path(), unreadable)));
        }
    }

    private <R> void table(String heading, Columns<R> columns, List<R> rows) {
        html.text("h2", heading);
        if (rows.isEmpty()) {
            html.text("p", texts.text("none"));
        } else {
            html.within(
                    "div class=rows",
                    () -> html.within(
                            "table",
                            () -> rows(columns, rows.stream().limit(MAX_ROWS).toList())));
            more(rows.size() - MAX_ROWS);
        }
    }

    private void more(int count) {
        if (count > 0) {
            html.text("small", texts.text("more", count));
        }
    }

    /** Writes the rows with the same columns as on the screen. */
    private <R> void rows(Columns<R> columns, List<R> rows) {
        List<Column<R>> shown = columns.onScreen();
        long nowNanos = snapshot.now().nowNanos();
        html.within("tr", () -> shown.forEach(column -> html.text("th", columns.title(column.id()))));
        for (R row : rows) {
            html.within(
                    "tr",
                    () -> shown.forEach(column -> html.text("td", column.text(row, nowNanos, snapshot.lookup()))));
        }
    }
}
