package io.ticketing.app.operations.analysis.journal;

import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.incidents.Incident;
import io.ticketing.app.operations.analysis.incidents.IncidentCodec;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.ledger.Plausible;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.NamedHost;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes an entry for each incident, from its beginning to its end. A monitor that takes over goes on with the open
 * entry of the same subject. This class is not thread-safe.
 */
final class IncidentWriter {
    private static final int MAX_ANNOUNCED = 20;
    private static final int MAX_ENDED = 1_000;

    /** Monitors that are cut off from each other notice the same outage within this time. */
    private static final long SAME_START_MILLIS = TimeUnit.MINUTES.toMillis(1);

    /** The version that this monitor has ended, by id. A node that refuses the end must not get it again each second. */
    private final Map<String, JournalEntry> ended = new BoundedMap<>(MAX_ENDED, false);

    private final boolean isBuiltIn;
    private Map<String, Written> bySubject = Map.of();

    /**
     * The last version of an incident's entry.
     *
     * @param team the team that is paged now
     * @param recordId names the incident in its analysis
     * @param news what is written at once when it changes
     */
    private record Written(JournalEntry entry, String team, String recordId, List<Object> news, long atNanos) {}

    IncidentWriter(boolean isBuiltIn) {
        this.isBuiltIn = isBuiltIn;
    }

    /** Notes which entries another monitor writes for these incidents, which may have ended there by the time this one takes over. */
    void standBy(List<Incident> open, Map<String, List<String>> announced, Round round) {
        List<JournalEntry> stored = openEntries(round);
        Map<String, Written> next = new LinkedHashMap<>();
        for (Incident incident : open) {
            Optional<JournalEntry> ofJudge = ofSubject(stored, incident).findFirst();
            ofJudge.ifPresent(entry -> notePages(entry, announced.getOrDefault(incident.subject(), List.of()), round));
            ofJudge.or(() -> Optional.ofNullable(bySubject.get(incident.subject()))
                            .map(Written::entry))
                    .ifPresent(entry -> next.put(
                            incident.subject(),
                            new Written(
                                    entry,
                                    entry.getIncident().getTeam(),
                                    incident.record().id(),
                                    List.of(),
                                    0)));
        }
        bySubject = next;
    }

    private static void notePages(JournalEntry ofJudge, List<String> announced, Round round) {
        List<String> known = ofJudge.getIncident().getAnnouncedList();
        List<String> all = joined(known, announced);
        if (all.size() > known.size()) {
            JournalEntry.Builder next = ofJudge.toBuilder();
            next.getIncidentBuilder().clearAnnounced().addAllAnnounced(all);
            var _ = round.write(next);
        }
    }

    private static List<String> joined(List<String> pages, List<String> others) {
        return Stream.concat(pages.stream(), others.stream())
                .distinct()
                .limit(MAX_ANNOUNCED)
                .toList();
    }

    /** Returns the entries that have not ended, the newest version first. */
    private List<JournalEntry> openEntries(Round round) {
        return round.stored(JournalEntry.KindCase.INCIDENT)
                .filter(entry -> entry.getIncident().getEndedMillis() == 0)
                .filter(entry -> JournalRules.replaces(entry, ended.get(entry.getId())))
                .sorted(Comparator.<JournalEntry>comparingLong(JournalRules::versionOf)
                        .reversed())
                .toList();
    }

    private static Stream<JournalEntry> ofSubject(List<JournalEntry> stored, Incident incident) {
        return stored.stream().filter(entry -> entry.getIncident().getSubject().equals(incident.subject()));
    }

    void write(
            List<Incident> open,
            List<IncidentRecord> records,
            NameLookup names,
            Map<String, List<String>> announced,
            Round round) {
        List<JournalEntry> stored = openEntries(round);
        Map<String, Written> gone = new LinkedHashMap<>(bySubject);
        Map<String, Written> next = new LinkedHashMap<>();
        for (Incident incident : open) {
            String subject = incident.subject();
            Written page = pageOf(incident, Optional.ofNullable(gone.remove(subject)), stored, names, round);
            List<String> pages = announced.getOrDefault(subject, List.of());
            next.put(subject, follow(page, incident, names, pages, round));
        }
        if (round.isObserving) {
            gone.values().forEach(page -> end(lastVersionOf(page, records, names, round), round.nowMillis, round));
            stored.stream()
                    .filter(entry -> Stream.concat(next.values().stream(), gone.values().stream())
                            .noneMatch(page -> page.entry().getId().equals(entry.getId())))
                    .forEach(entry ->
                            endIfLeft(entry, next.get(subjectFor(entry.getIncident(), open)), records, names, round));
            noteAnnouncedEnds(round);
        } else {
            next.putAll(gone);
        }
        bySubject = next;
    }

    /** The built-in monitor may have grouped the entry's key differently. */
    private static String subjectFor(IncidentEntry left, List<Incident> open) {
        return Plausible.key(left.getKey())
                .filter(_ -> left.getOnlyBuiltIn() && !left.getSubject().isEmpty())
                .flatMap(key -> open.stream()
                        .map(Incident::subject)
                        .filter(subject -> new KeyPattern(subject).matches(key))
                        .min(Comparator.comparing(subject -> !subject.equals(left.getSubject()))))
                .orElse(left.getSubject());
    }

    /**
     * Ends an entry that an earlier monitor has left, and that this one has not gone on with.
     *
     * @param own this monitor's page for the same subject
     */
    private void endIfLeft(
            JournalEntry open, @Nullable Written own, List<IncidentRecord> records, NameLookup names, Round round) {
        Optional<IncidentRecord> followed = records.stream()
                .filter(record ->
                        record.id().equals(open.getId()) && !record.state().isOpen())
                .findFirst();
        if (followed.isPresent() && !ended.containsKey(open.getId())) {
            end(updated(open, followed.get(), names, round).build(), round.nowMillis, round);
        } else if (own != null
                && own.entry().getIncident().getSinceMillis()
                        <= open.getIncident().getSinceMillis() + SAME_START_MILLIS) {
            JournalEntry.Builder twin = open.toBuilder();
            twin.getIncidentBuilder().setReplacedBy(own.entry().getId());
            end(twin.build(), open.getWrittenMillis(), round);
        } else if (round.isLeftOver(open)) {
            end(open, open.getWrittenMillis(), round);
        }
    }

    /** An operator's monitor prints these ends when it starts. */
    private void noteAnnouncedEnds(Round round) {
        round.stored(JournalEntry.KindCase.INCIDENT)
                .filter(entry -> !isBuiltIn && entry.getIncident().getEndUnannounced())
                .filter(entry -> JournalRules.replaces(entry, ended.get(entry.getId())))
                .forEach(entry -> end(entry, entry.getIncident().getEndedMillis(), round));
    }

    /** Returns the entry that goes on, or else a new one that has not been written. */
    private Written pageOf(
            Incident incident, Optional<Written> known, List<JournalEntry> stored, NameLookup names, Round round) {
        String team = incident.teamToPage(known.map(Written::team), names);
        JournalEntry entry = known.map(Written::entry)
                .or(incident.resumption()::resumed)
                .or(() -> ofSubject(stored, incident)
                        .filter(left -> !round.isAbandoned(left))
                        .findFirst())
                .orElseGet(() -> JournalEntry.newBuilder()
                        .setId(round.newId(incident.subject(), team))
                        .setIncident(IncidentEntry.newBuilder().setOnlyBuiltIn(isBuiltIn))
                        .build());
        return new Written(
                entry,
                team,
                incident.record().id(),
                known.map(Written::news).orElse(List.of()),
                known.map(Written::atNanos).orElse(0L));
    }

    private Written follow(Written page, Incident incident, NameLookup names, List<String> announced, Round round) {
        IncidentRecord record = incident.record();
        List<Object> news = List.of(
                page.team(),
                record.state(),
                record.isCritical(),
                record.culprits(),
                record.harm().map(FindingMessage::name),
                record.causes().stream()
                        .map(cause -> List.of(
                                cause.kind(),
                                cause.severity(),
                                cause.goesOn(),
                                cause.isActive() ? 0 : cause.summary().size()))
                        .toList(),
                announced);
        JournalEntry newest = round.newest(page.entry());
        // A reader shows the record beside the findings, so both must be of the same moment.
        boolean isBehind = round.hasDiagnosis()
                && (record.goesOn()
                        || record.cost().failed() != newest.getIncident().getFailed());
        if (news.equals(page.news())
                && !isBehind
                && round.nowNanos - page.atNanos() < Round.RENEWAL_NANOS
                && newest.getIncident().getEndedMillis() == 0) {
            return page;
        }
        // Another team gets pages of its own.
        List<String> earlier = newest.getIncident().getTeam().equals(page.team())
                ? newest.getIncident().getAnnouncedList()
                : List.of();
        JournalEntry.Builder next = updated(newest, record, names, round);
        next.getIncidentBuilder()
                .setTeam(page.team())
                .setEndedMillis(0)
                .setOnlyBuiltIn(isBuiltIn && newest.getIncident().getOnlyBuiltIn())
                .setDeclarations(names.declared().digest())
                .clearPatterns()
                .addAllPatterns(incident.resumption().patterns())
                .setLongestPauseNanos(incident.resumption().longestPauseNanos())
                .setOnlyDelay(incident.resumption().wasOnlyDelay())
                .clearAnnounced()
                .addAllAnnounced(joined(announced, earlier));
        return new Written(round.write(next), page.team(), record.id(), news, round.nowNanos);
    }

    /** The figures may have changed since they were last written. */
    private static JournalEntry lastVersionOf(
            Written page, List<IncidentRecord> records, NameLookup names, Round round) {
        JournalEntry newest = round.newest(page.entry());
        return records.stream()
                .filter(record -> record.id().equals(page.recordId()))
                .findFirst()
                .map(record -> updated(newest, record, names, round).build())
                .orElse(newest);
    }

    /** Writes the whole record under the entry's identity. */
    private static JournalEntry.Builder updated(
            JournalEntry known, IncidentRecord record, NameLookup names, Round round) {
        IncidentEntry before = known.getIncident();
        IncidentEntry.Builder next = new IncidentCodec(round.clock)
                .encode(record)
                .setTeam(before.getTeam())
                .setCritical(before.getCritical() || record.isCritical())
                .addAllPatterns(before.getPatternsList())
                .setLongestPauseNanos(before.getLongestPauseNanos())
                .setOnlyDelay(before.getOnlyDelay())
                .setOnlyBuiltIn(before.getOnlyBuiltIn())
                .addAllAnnounced(before.getAnnouncedList());
        next.getSufferersBuilderList().forEach(host -> name(host, names));
        next.getCulpritsBuilderList().forEach(host -> name(host, names));
        return known.toBuilder().setIncident(next);
    }

    private static void name(NamedHost.Builder host, NameLookup names) {
        names.ofAddress(host.getHost())
                .ifPresent(service -> host.setService(service.name()).setTeam(service.team()));
    }

    private void end(JournalEntry last, long atMillis, Round round) {
        JournalEntry.Builder next = last.toBuilder();
        next.getIncidentBuilder()
                .setEndedMillis(atMillis)
                .setEndUnannounced(isBuiltIn && last.getIncident().getAnnouncedCount() > 0);
        ended.put(last.getId(), round.write(next));
    }
}
