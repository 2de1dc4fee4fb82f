package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentNote;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.analysis.incidents.RecordedNames;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.proto.NamedHost;
import io.ticketing.protocol.Key;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the entries of an {@link IncidentList} the fields that {@code ticketing journal} prints as JSON.
 *
 * @param clock the journal's, with which its instants become the server's exact times again
 */
record JournalJson(NameLookup lookup, ClockMapping clock, ClockMapping now) {
    Stream<Map<String, ?>> of(IncidentList list) {
        return Stream.concat(
                list.incidents().stream().map(row -> typed("incident", incident(row))),
                Stream.concat(
                        list.warnings().stream()
                                .map(warning -> typed("warning", new FindingJson(lookup, now).of(warning))),
                        list.releases().stream().map(release -> typed("release", release(release)))));
    }

    private static Map<String, ?> typed(String type, Map<String, ?> fields) {
        Map<String, @Nullable Object> object = Printer.object("type", type);
        object.putAll(fields);
        return object;
    }

    /** Returns the objects of notes whose incidents the journal lacks. */
    Stream<Map<String, ?>> ofStray(List<IncidentNote> notes) {
        return notes.stream().map(note -> {
            Map<String, Object> object = note(note);
            object.put("subject", note.about().subject());
            object.put("since", time(note.about().sinceNanos()));
            return typed("note", object);
        });
    }

    /** Returns what a finding's object says about its incident. */
    Map<String, Object> brief(IncidentList.Row row) {
        Map<String, Object> object = totals(row.incident());
        object.put("notes", row.notes().stream().map(this::note).toList());
        return object;
    }

    /** Returns the fields that say which incident this is, and what it has cost in which time. */
    private Map<String, Object> totals(IncidentRecord incident) {
        IncidentRowFormatter words = new IncidentRowFormatter(lookup, now);
        Map<String, Object> object = new LinkedHashMap<>();

        object.put("state", incident.state().name().toLowerCase(Locale.ROOT));
        object.put("since", time(incident.sinceNanos()));
        object.put("lastSeen", time(incident.lastNanos()));
        if (incident.state() == IncidentRecord.State.ENDED) {
            object.put("until", time(incident.knownNanos()));
        }
        object.put("seconds", TimeUnit.NANOSECONDS.toSeconds(words.lastedNanos(incident)));
        object.put("subject", incident.subject());
        object.put("failed", incident.cost().failed());
        object.put("refusedTries", incident.cost().refusedTries());
        object.put("waitedMillis", TimeUnit.NANOSECONDS.toMillis(incident.cost().waitedNanos()));
        object.put("unobservedMillis", TimeUnit.NANOSECONDS.toMillis(incident.unobservedNanos()));
        object.put("estimated", incident.isSinceEstimated() || incident.isLastEstimated());
        incident.closesNanos().ifPresent(nanos -> object.put("closesBy", time(nanos)));
        return object;
    }

    private Map<String, ?> incident(IncidentList.Row row) {
        IncidentRecord incident = row.incident();
        IncidentRowFormatter words = new IncidentRowFormatter(lookup, now);
        Map<String, Object> object = totals(incident);
        object.put("key", incident.key().map(Key::text).orElse(""));
        object.put("team", words.teamOf(incident));
        object.put("critical", incident.isCritical());
        object.put("harm", (words.harm(incident) + " " + words.total(incident)).strip());

        object.put("cause", incident.cause().map(cause -> cause.kind().id()).orElse(""));
        object.put("summary", words.cause(incident));
        object.put("culprits", hosts(incident.culprits(), incident));
        object.put("sufferers", hosts(incident.sufferers(), incident));
        FindingJson findings = new FindingJson(new RecordedNames(lookup, incident), now);
        object.put(
                "causes",
                words.causes(row).stream()
                        .map(cause -> findings.of(cause.finding()))
                        .toList());
        object.put("releases", row.releases().stream().map(this::release).toList());
        object.put("notes", row.notes().stream().map(this::note).toList());
        return object;
    }

    private Map<String, Object> note(IncidentNote note) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("time", time(note.atNanos()));
        object.put("tokenName", note.author().tokenName());
        object.put("host", note.author().host());
        object.put("claimedUser", note.author().operator());
        object.put("text", note.text());
        return object;
    }

    private List<Map<String, Object>> hosts(List<NamedHost> hosts, IncidentRecord incident) {
        NameLookup names = new RecordedNames(lookup, incident);
        return hosts.stream()
                .map(named -> {
                    Optional<Service> service = names.ofAddress(named.getHost());
                    Map<String, Object> object = new LinkedHashMap<>();
                    object.put("host", ClientAddress.withoutName(named.getHost()));
                    object.put("tokenName", ClientAddress.tokenName(named.getHost()));
                    object.put("service", service.map(Service::name).orElse(""));
                    object.put("team", service.map(Service::team).orElse(named.getTeam()));
                    return object;
                })
                .toList();
    }

    private Map<String, Object> release(ExplainedRelease release) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("time", time(release.atNanos()));
        object.put("key", release.key().text());
        object.put("fencingToken", Long.toUnsignedString(release.fencingToken()));
        object.put("tokenName", release.tokenName());
        object.put("host", release.host());
        object.put("claimedUser", release.operator());
        object.put("reason", release.reason());
        object.put("holderAddress", ClientAddress.withoutName(release.holder()));
        object.put("holderAddressTokenName", ClientAddress.tokenName(release.holder()));
        return object;
    }

    private String time(long nanos) {
        return Instant.ofEpochMilli(clock.wallMillisAt(nanos)).toString();
    }
}
