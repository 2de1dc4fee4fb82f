package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.observer.proto.NamedHost;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps a record of each incident of an analysis, also after its end. This class is not thread-safe. */
final class IncidentRecords {
    private static final int MAX_ENDED = 500;
    private static final int MAX_HOSTS = 20;
    private static final int MAX_KEYS = 50;

    private final Deque<IncidentRecord> ended = new ArrayDeque<>();
    private Map<String, IncidentRecord> open = Map.of();
    private List<IncidentRecord> all = List.of();
    private long count;

    /** Takes the incidents that are open now. */
    void update(List<Incident> incidents, long nowNanos) {
        Map<String, IncidentRecord> next = new LinkedHashMap<>();
        incidents.forEach(incident ->
                next.putIfAbsent(incident.subject(), follow(open.get(incident.subject()), incident, nowNanos)));
        open.values().stream()
                .filter(record -> !next.containsKey(record.subject()))
                .forEach(record -> ended.addFirst(record.with(IncidentRecord.State.ENDED, record.sinceNanos())));
        while (ended.size() > MAX_ENDED) {
            ended.removeLast();
        }
        open = next;
        all = Stream.concat(open.values().stream(), ended.stream()).toList();
    }

    /** Returns the open incidents, the worst first, and then the ended ones, the newest first. */
    List<IncidentRecord> all() {
        return all;
    }

    /** An incident forgets its cause and its culprits when the trouble stops, and its record must not. */
    private IncidentRecord follow(@Nullable IncidentRecord known, Incident incident, long nowNanos) {
        Optional<IncidentRecord> before = Optional.ofNullable(known);
        Optional<Finding> cause = incident.finding().map(finding -> finding.withoutLocks(MAX_KEYS));
        return new IncidentRecord(
                before.map(IncidentRecord::id).orElseGet(() -> "own-" + ++count),
                incident.subject(),
                incident.key(),
                incident.isPresent() ? IncidentRecord.State.OPEN : IncidentRecord.State.QUIET,
                incident.sinceNanos(),
                incident.lastNanos(),
                nowNanos,
                incident.isCritical() || before.map(IncidentRecord::isCritical).orElse(false),
                "",
                hosts(incident.hosts(), before.map(IncidentRecord::sufferers).orElse(List.of())),
                hosts(incident.culprits(), before.map(IncidentRecord::culprits).orElse(List.of())),
                incident.harm().map(Suffering::sentence),
                Math.max(incident.failures(), before.map(IncidentRecord::failed).orElse(0L)),
                cause.or(() -> before.flatMap(IncidentRecord::cause)));
    }

    private static List<NamedHost> hosts(List<String> present, List<NamedHost> earlier) {
        return Stream.concat(
                        present.stream()
                                .map(host ->
                                        NamedHost.newBuilder().setHost(host).build()),
                        earlier.stream())
                .distinct()
                .limit(MAX_HOSTS)
                .toList();
    }
}
