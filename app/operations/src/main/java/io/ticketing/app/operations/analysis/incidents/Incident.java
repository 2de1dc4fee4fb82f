package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Trouble that is worth waking somebody: lasting harm to the clients of a pattern, a critical finding, or an outage. Times
 * are from the local monotonic clock. Instances are immutable.
 *
 * @param keys the pattern, or empty for the incident of the service itself. It identifies the incident while that is open
 * @param key the key that suffers, or else one of the pattern's or of the cause's
 * @param harm the harm as it was last seen; empty while a finding alone is the reason for the incident
 * @param doesHarmGoOn whether the harm is seen now, and has not paused lately. If not, it is told as the past
 * @param hosts the hosts that suffer or suffered last, the worst first; at most 100
 * @param cause the finding that explains the harm now
 * @param alarms the critical findings and the outage. Each is an incident by itself
 * @param isPresent false once the trouble seems to have stopped, although it may still come back
 * @param lastNanos when the trouble was last seen
 */
public record Incident(
        Optional<KeyPattern> keys,
        Optional<Key> key,
        Optional<Suffering> harm,
        boolean doesHarmGoOn,
        List<String> hosts,
        Optional<Finding> cause,
        List<Finding> alarms,
        boolean isPresent,
        long sinceNanos,
        long lastNanos) {

    /** Orders incidents that go on before those that pause, critical ones first, and then by their failed requests. */
    static final Comparator<Incident> WORST_FIRST = Comparator.comparing(Incident::isPresent)
            .thenComparing(Incident::isCritical)
            .thenComparingLong(Incident::failures)
            .reversed();

    /** Returns the finding to act on: the cause of the harm, or else the first alarm. */
    public Optional<Finding> finding() {
        return cause.or(() -> alarms.stream().findFirst());
    }

    /** Returns whether the incident has a critical finding now. */
    public boolean isCritical() {
        return alarms.stream().anyMatch(finding -> finding.severity() == Severity.CRITICAL);
    }

    long failures() {
        return harm.map(Suffering::measure).orElse(null) instanceof Measure.Failures failed ? failed.count() : 0;
    }

    /** Returns the pattern as unescaped user text, or an empty string for the service. */
    public String subject() {
        return keys.map(KeyPattern::text).orElse("");
    }

    /** Returns the hosts that are to blame, as far as they are known. */
    public List<String> culprits() {
        if (!isPresent) {
            return List.of();
        }
        // Any other finding says that the trouble is not one client's.
        return finding()
                .filter(finding -> finding.kind() != FindingKind.DEGRADED && finding.kind() != FindingKind.STARVATION)
                .map(finding -> finding.kind().blamesItsClients()
                        ? finding.clients().stream()
                                .map(ClientSnapshot::host)
                                .distinct()
                                .toList()
                        : List.<String>of())
                .orElseGet(() -> harm.map(Suffering::holder).filter(host -> !host.isEmpty()).stream()
                        .toList());
    }

    /**
     * Returns the teams that suffer, starting with the one to call. The team of the keys comes first if its own hosts
     * suffer, and stands in if no host has a team. The service's incident is for its operators, and has no team.
     */
    public List<String> teams(NameLookup names) {
        if (keys.isEmpty()) {
            return List.of();
        }
        String ofKeys =
                key.flatMap(one -> names.ofKey(one.text())).map(Service::team).orElse("");
        List<String> ofHosts = teamsOf(hosts, names)
                .sorted(Comparator.comparing((String team) -> !team.equals(ofKeys)))
                .toList();
        return ofHosts.isEmpty() && !ofKeys.isEmpty() ? List.of(ofKeys) : ofHosts;
    }

    /** Returns the teams of the {@link #culprits}. */
    public List<String> culpritTeams(NameLookup names) {
        return teamsOf(culprits(), names).toList();
    }

    private static Stream<String> teamsOf(List<String> hosts, NameLookup names) {
        return hosts.stream()
                .flatMap(host -> names.ofAddress(host).stream())
                .map(Service::team)
                .filter(team -> !team.isEmpty())
                .distinct();
    }
}
