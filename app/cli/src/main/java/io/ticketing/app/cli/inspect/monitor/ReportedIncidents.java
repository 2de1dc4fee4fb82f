package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.cli.inspect.ConsoleLinks;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.Variant;
import io.ticketing.app.operations.analysis.incidents.Incident;
import io.ticketing.app.operations.analysis.incidents.IncidentFormatter;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.settings.LinkedPlace;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.NamedHost;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words the open incidents, and logs those that have begun, changed or ended. This class is not thread-safe. */
final class ReportedIncidents {
    /** Each new text is a new series in Prometheus, so the figures are renewed only this often. */
    private static final long WORDING_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final int MAX_TOLD = 200;

    private final ConsoleLinks links;
    private final MonitorLog log;
    private Map<String, Told> bySubject = new LinkedHashMap<>();

    /**
     * What has been said about an incident.
     *
     * @param facts the kinds of cause, the culprits and the teams so far. One that comes back is no news
     */
    private record Told(ReportedIncident last, long wordedNanos, long wordedFailures, Set<String> facts, Pages pages) {}

    /** The lines that are worth a page: the one that says "began", and the one for each critical finding. */
    private static final class Pages {
        private static final String BEGAN = "began";

        /** Those that this or an earlier monitor has printed, and whose findings have not been seen to end. */
        private final Set<String> standing = new HashSet<>();

        private final List<String> printed = new ArrayList<>();
        private List<String> announced = List.of();
        private boolean isResumed;
    }

    ReportedIncidents(ConsoleLinks links, MonitorLog log) {
        this.links = links;
        this.log = log;
    }

    /** Returns the open incidents, the worst first. */
    List<ReportedIncident> open() {
        return bySubject.values().stream().map(Told::last).toList();
    }

    /** Returns the newest records of the open incidents, each with the team that is paged. */
    List<IncidentRecord> records() {
        return open().stream()
                .map(each -> each.incident().record().pagedTo(each.team()))
                .toList();
    }

    /** Notes whether the lines of the last update have reached a reader. A failure shows only a moment after the write. */
    void noteOutput(boolean isRead) {
        for (Told told : bySubject.values()) {
            Pages pages = told.pages();
            if (isRead && !pages.printed.isEmpty()) {
                pages.announced = Stream.concat(pages.printed.stream(), pages.announced.stream())
                        .distinct()
                        .limit(MAX_TOLD)
                        .toList();
            }
            pages.printed.clear();
        }
    }

    /** Returns for each subject the pages that a restarted monitor need not print again. */
    Map<String, List<String>> announced() {
        return bySubject.values().stream()
                .collect(Collectors.toMap(told -> told.last().subject(), told -> told.pages().announced));
    }

    /** Ends a page of an earlier monitor, so that new trouble with the same subject is a new page. */
    void endMissed(MissedEnds.Page page, NameLookup names, ClockMapping now) {
        Incident incident = page.incident();
        Told shown = bySubject.get(incident.subject());
        // A page that this monitor has begun itself has taken the place of the earlier one.
        if (shown == null || shown.pages().isResumed) {
            bySubject.remove(incident.subject());
            String summary = ending(incident, names, now);
            String link = linkTo(incident, now.wallMillisAt(incident.record().lastNanos()));
            log.print(
                    Change.ENDED,
                    new ReportedIncident(incident, page.team(), List.of(), summary, "", link, false),
                    now);
        }
    }

    /**
     * Takes the incidents that are open now.
     *
     * @param isObserving false puts off the ends, because an analysis that has seen nothing knows no incident
     */
    void update(List<Incident> incidents, boolean isObserving, NameLookup names, ClockMapping now) {
        Map<String, Told> gone = new LinkedHashMap<>(bySubject);
        Map<String, Told> next = new LinkedHashMap<>();
        for (Incident incident : incidents) {
            Told before = gone.remove(incident.subject());
            if (before != null && isObserving) {
                // A critical finding that has been seen to end is news when it comes back.
                before.pages().standing.retainAll(criticalsOf(incident));
            }
            String team = incident.teamToPage(
                    Optional.ofNullable(before).map(told -> told.last().team()), names);
            boolean isHandedOn = before != null && !team.equals(before.last().team());
            if (before != null && isHandedOn) {
                end(before, "The team " + KeyText.escaped(team) + " suffers now, and gets this incident.", now);
                before = null;
            }
            next.put(
                    incident.subject(),
                    before == null
                            ? begin(incident, team, isHandedOn, names, now)
                            : follow(before, incident, names, now));
        }
        if (isObserving) {
            gone.values().forEach(told -> end(told, ending(told.last().incident(), names, now), now));
        } else {
            next.putAll(gone);
        }
        bySubject = next;
    }

    /** A page that comes back to the team of the journal's entry has been ended meanwhile, and is new. */
    private Told begin(Incident incident, String team, boolean isHandedOn, NameLookup names, ClockMapping now) {
        Optional<IncidentEntry> earlier = incident.resumption()
                .page()
                .filter(entry -> !isHandedOn && entry.getTeam().equals(team));
        Pages pages = new Pages();
        pages.isResumed = earlier.isPresent();
        earlier.ifPresent(entry -> pages.standing.addAll(entry.getAnnouncedList()));
        boolean isNew = !pages.standing.remove(Pages.BEGAN);
        boolean hasBecomeCritical = pages.standing.addAll(criticalsOf(incident));
        ReportedIncident reported =
                word(incident, team, linkTo(incident, now.nowWallMillis()), hasBecomeCritical, names, now);
        if (isNew || hasBecomeCritical) {
            log.print(isNew ? Change.BEGAN : Change.CHANGED, reported, now);
            pages.printed.add(Pages.BEGAN);
            pages.printed.addAll(criticalsOf(incident));
        }
        Set<String> facts = BoundedMap.newSet(MAX_TOLD, true);
        facts.addAll(factsOf(incident, names));
        earlier.ifPresent(entry -> facts.addAll(factsOf(entry)));
        return new Told(reported, now.nowNanos(), incident.record().cost().failed(), facts, pages);
    }

    private Told follow(Told before, Incident incident, NameLookup names, ClockMapping now) {
        ReportedIncident last = before.last();
        Pages pages = before.pages();
        List<String> newCriticals = new ArrayList<>(criticalsOf(incident));
        newCriticals.removeAll(pages.standing);
        pages.standing.addAll(newCriticals);
        pages.printed.addAll(newCriticals);
        boolean hasBecomeCritical = !newCriticals.isEmpty();
        boolean hasChanged = before.facts().addAll(factsOf(incident, names))
                || hasBecomeCritical
                || incident.isPresent() != last.incident().isPresent();
        // Advice must not outlive its finding, because it may name a lock to release.
        boolean hasOtherCause = !stepOf(incident).equals(stepOf(last.incident()))
                || incident.isCritical() != last.incident().isCritical()
                || incident.record().state() != last.incident().record().state()
                || (!incident.record().goesOn() && incident.record().cost().failed() != before.wordedFailures());
        if (!hasChanged && !hasOtherCause && now.nowNanos() - before.wordedNanos() < WORDING_NANOS) {
            return new Told(last.with(incident), before.wordedNanos(), before.wordedFailures(), before.facts(), pages);
        }
        boolean isTroubled = incident.isPresent() || incident.record().goesOn();
        boolean hasMoved = hasChanged || !keyToShow(incident).equals(keyToShow(last.incident()));
        String link = hasMoved && isTroubled ? linkTo(incident, now.nowWallMillis()) : last.link();
        ReportedIncident reported = word(incident, last.team(), link, hasBecomeCritical, names, now);
        if (hasChanged) {
            log.print(Change.CHANGED, reported, now);
        }
        return new Told(reported, now.nowNanos(), incident.record().cost().failed(), before.facts(), pages);
    }

    private static List<String> criticalsOf(Incident incident) {
        return incident.alarms().stream()
                .filter(finding -> finding.severity() == Severity.CRITICAL)
                .map(ReportedIncidents::pageOf)
                .toList();
    }

    /**
     * A finding's number would not do, because the numbers begin again with each new analysis. An outage is one page, although
     * its nodes change, and although a stalled leader may step down. A lock-out needs another answer.
     */
    private static String pageOf(Finding critical) {
        if (critical.is(Variant.LOCK_OUT)) {
            return "lock-out";
        }
        return critical.kind() == FindingKind.STALLED || critical.kind() == FindingKind.NO_LEADER
                ? "outage"
                : critical.kind().id() + " " + critical.subject();
    }

    private static Optional<List<Object>> stepOf(Incident incident) {
        return incident.finding()
                .map(finding -> List.of(
                        finding.number(),
                        finding.advice().name(),
                        finding.nextStep() instanceof NextStep.Release release
                                ? release.keys().stream()
                                        .map(key -> Optional.ofNullable(key.holder())
                                                .map(ObservedHolder::fencingToken))
                                        .toList()
                                : List.of()));
    }

    private static String ending(Incident last, NameLookup names, ClockMapping now) {
        return last.record().goesOn()
                        && last.isPresent()
                        && now.nowNanos() - last.record().lastNanos() < 2 * WORDING_NANOS
                ? "The keys of this incident are now grouped differently. If their harm goes on, it belongs to another incident."
                : new IncidentFormatter(names, now).ending(last.record());
    }

    private void end(Told told, String summary, ClockMapping now) {
        ReportedIncident last = told.last();
        log.print(
                Change.ENDED,
                new ReportedIncident(
                        last.incident(), last.team(), last.culpritTeams(), summary, "", last.link(), false),
                now);
    }

    private static List<String> factsOf(Incident incident, NameLookup names) {
        Stream<String> cause = Stream.concat(incident.cause().stream(), incident.alarms().stream())
                .filter(finding -> finding.kind() != FindingKind.DEGRADED)
                .map(finding -> finding.severity().id() + " " + finding.kind().id());
        return Stream.of(cause.toList(), incident.culprits(), incident.teams(names))
                .flatMap(List::stream)
                .toList();
    }

    private static List<String> factsOf(IncidentEntry entry) {
        return Stream.of(
                        Stream.of(entry.getCause().getSeverity() + " "
                                + entry.getCause().getKind()),
                        entry.getCulpritsList().stream().map(NamedHost::getHost),
                        entry.getSufferersList().stream().map(NamedHost::getTeam))
                .flatMap(Function.identity())
                .toList();
    }

    private String linkTo(Incident incident, long wallMillis) {
        return links.to(LinkedPlace.ofPage(keyToShow(incident), Instant.ofEpochMilli(wallMillis)));
    }

    /** A link without a key leads to the incident of the service. */
    private static Optional<Key> keyToShow(Incident incident) {
        IncidentRecord record = incident.record();
        return record.key()
                .map(worst -> record.cause()
                        .filter(cause -> !cause.concerns(worst))
                        .flatMap(cause -> cause.keys().stream().findFirst())
                        .orElse(worst));
    }

    private static ReportedIncident word(
            Incident incident,
            String team,
            String link,
            boolean hasBecomeCritical,
            NameLookup names,
            ClockMapping now) {
        IncidentFormatter formatter = new IncidentFormatter(names, now);
        return new ReportedIncident(
                incident,
                team,
                incident.culpritTeams(names),
                formatter.summary(incident),
                formatter.advice(incident),
                link,
                hasBecomeCritical);
    }
}
