package io.ticketing.app.console.views.overview.incident;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.analysis.incidents.RecordedNames;
import io.ticketing.app.operations.output.drawing.Html;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.observer.proto.NamedHost;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the beginning of an incident's page: what happened, the notes, whom it cost what, the causes, and who released what. It only
 * formats the record, so its figures are those of the card and of {@code ticketing journal}. Each instance is used once.
 */
public final class IncidentStory {
    private static final int MAX_HOSTS = 10;

    private final Texts texts = Texts.forPackageOf(IncidentStory.class);
    private final Html html;
    private final IncidentList.Row row;
    private final IncidentRecord incident;
    private final NameLookup names;
    private final IncidentRowFormatter rows;

    IncidentStory(Html html, IncidentList.Row row, NameLookup reader, ClockMapping now) {
        this.html = html;
        this.row = row;
        this.incident = row.incident();
        this.names = new RecordedNames(reader, incident);
        this.rows = new IncidentRowFormatter(reader, now);
    }

    /** Returns the part of a saved page that tells of the record, as a document without styles. It needs no window. */
    public static String htmlOf(IncidentList.Row row, NameLookup reader, ClockMapping now) {
        Html html = new Html("", Map.of(), "");
        new IncidentStory(html, row, reader, now).write();
        return html.done();
    }

    static String headline(IncidentRecord incident, IncidentRowFormatter rows) {
        return Texts.forPackageOf(IncidentStory.class).text("headline", rows.subject(incident), rows.title(incident));
    }

    static String headline(Finding finding, FindingFormatter words) {
        return String.join(" ", words.title(finding), words.subject(finding)).strip();
    }

    /** Ends below the heading "Who did what", so that the page can add what the record does not know. */
    void write() {
        html.text(incident.goesOn() ? "h1 class=open" : "h1", headline(incident, rows));
        happened();
        notes();
        cost();
        causes();
        html.text("h2", texts.text("done"));
        rows.releaseSentences(row.releases()).forEach(this::paragraph);
        if (row.releases().isEmpty()) {
            paragraph(texts.text("done.none"));
        }
    }

    private void happened() {
        html.text("h2", texts.text("happened"));
        paragraph(rows.harm(incident));
        boolean isEndKnown = !incident.goesOn() && incident.state() != IncidentRecord.State.UNKNOWN;
        html.within("dl", () -> {
            fact("fact.from", rows.began(incident));
            fact(isEndKnown ? "fact.to" : "fact.seen", rows.last(incident));
            fact("fact.duration", rows.duration(incident));
            fact(
                    "fact.state",
                    incident.state() == IncidentRecord.State.UNKNOWN ? rows.outcome(row) : rows.state(incident));
        });
        paragraph(rows.closing(incident));
    }

    private void notes() {
        if (!row.notes().isEmpty()) {
            html.text("h2", texts.text("notes"));
            row.notes().stream().map(rows::note).forEach(this::paragraph);
        }
    }

    private void cost() {
        html.text("h2", texts.text("cost"));
        String total = rows.total(incident);
        paragraph(total.isEmpty() ? texts.text("cost.none") : total);
        html.within("dl", () -> {
            fact("fact.team", rows.team(incident));
            fact(
                    "fact.affected",
                    hosts(incident.sufferers().stream().map(NamedHost::getHost).toList()));
        });
    }

    private void causes() {
        List<IncidentRowFormatter.Cause> causes = rows.causes(row);
        List<String> releases = rows.releaseSentences(row.releases());
        html.text("h2", texts.text("causes", Math.max(1, causes.size())));
        for (int index = 0; index < causes.size(); index++) {
            IncidentRowFormatter.Cause cause = causes.get(index);
            boolean isOnly = causes.size() == 1;
            String heading = isOnly
                    ? texts.text("cause.only", cause.title(), cause.period())
                    : texts.text("cause.numbered", index + 1, cause.title(), cause.period());
            html.within("article", () -> {
                html.text("h3", heading);
                paragraph(cause.lead().plain());
                paragraph(cause.cost());
                // The releases follow in the next section. With several causes, they also say which one each has ended.
                cause.outcome().stream()
                        .filter(sentence -> !isOnly || !releases.contains(sentence))
                        .forEach(this::paragraph);
                parties(isOnly ? incident.blamed() : cause.finding().culprits(), cause.finding().keys().stream());
            });
        }
        if (causes.isEmpty()) {
            paragraph(texts.text("causes.none"));
            parties(incident.blamed(), incident.key().stream());
        } else if (causes.size() > 1) {
            parties(incident.otherCulprits(), Stream.empty());
        }
        rows.besideCauses(row).stream()
                .filter(sentence -> !releases.contains(sentence))
                .forEach(this::paragraph);
    }

    private void parties(List<String> culprits, Stream<Key> keys) {
        html.within("dl", () -> {
            fact("fact.culprit", hosts(culprits));
            contacts(
                    html,
                    Stream.concat(
                                    culprits.stream().limit(MAX_HOSTS).flatMap(host -> names.ofAddress(host).stream()),
                                    keys.limit(1).flatMap(key -> names.ofKey(key.text()).stream()))
                            .distinct()
                            .toList());
        });
    }

    /** Adds whom to ask about each of these services to a list of facts. */
    static void contacts(Html html, List<Service> services) {
        Texts texts = Texts.forPackageOf(IncidentStory.class);
        for (Service service : services) {
            if (!service.team().isEmpty()
                    || !service.contact().isEmpty()
                    || service.runbookLink().isPresent()) {
                html.text("dt", texts.text("fact.contact"));
                html.within("dd", () -> {
                    html.text("span", KeyText.escaped(service.summary()));
                    service.runbookLink().ifPresent(page -> html.link(page, texts.text("runbook")));
                });
            }
        }
    }

    /** The others are not counted, because a record keeps only the worst hosts. */
    private String hosts(List<String> all) {
        String some = all.stream().limit(MAX_HOSTS).map(names::client).collect(Collectors.joining(", "));
        return all.size() > MAX_HOSTS ? texts.text("hosts.more", some) : some;
    }

    private void fact(String name, String value) {
        if (!value.isEmpty()) {
            html.text("dt", texts.text(name));
            html.text("dd", value);
        }
    }

    private void paragraph(String text) {
        if (!text.isEmpty()) {
            html.text("p", text);
        }
    }
}
