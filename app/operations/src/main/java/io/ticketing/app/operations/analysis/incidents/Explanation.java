package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.Cut;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.analysis.findings.checks.DiskDelay;
import io.ticketing.app.operations.analysis.findings.engine.Episode;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.analysis.ledger.Item;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the warning that explains the harm of an incident, at one instant of the local monotonic clock. One about some holds
 * comes before one about their whole pattern.
 */
record Explanation(Account account, List<Episode> warnings, long nowNanos) {

    /** These describe the harm or what follows from it, such as the restart that ends a hang, so any other finding says more. */
    private static final List<FindingKind> WEAKEST_LAST =
            List.of(FindingKind.RESTART, FindingKind.LEASE_OVERRUN, FindingKind.STARVATION, FindingKind.DEGRADED);

    /** The limit on one connection's open requests is reached by a client, and not by the server. */
    static boolean isLimitOfServer(Finding finding) {
        return finding.kind() == FindingKind.CAPACITY
                && finding.keys().isEmpty()
                && !finding.subject().equals("pipelined-per-connection");
    }

    /** Returns whether a finding is about slow disks, and those are the cause of a pattern's harm in its last minute. */
    static boolean isSlowDiskBehind(Finding finding, PatternAccount pattern, Suffering harm) {
        return finding.kind() == FindingKind.SLOW_DISK
                && !(harm.measure() instanceof Measure.RefusedConnections || harm.measure() instanceof Measure.Overlong)
                && DiskDelay.of(finding).explains(pattern.chargesSince(harm.lastNanos() - Suffering.PRESENT_NANOS));
    }

    /** Returns a higher number for a finding that says less about the cause. */
    static int weaknessOf(Finding finding) {
        return WEAKEST_LAST.indexOf(finding.kind());
    }

    /** Any other finding says that the trouble is not one client's, or names that client itself. */
    static boolean onlyDescribesHarm(Finding finding) {
        return finding.kind() == FindingKind.DEGRADED || finding.kind() == FindingKind.STARVATION;
    }

    /** A holder's fault gets an incident of its pattern, also if it begins during one of the service. */
    static boolean mayCause(Finding finding, OpenIncident incident) {
        return !(incident.isOfService()
                && finding.kind().explainsHarm()
                && finding.kind().blamesItsClients());
    }

    /** Returns whether a finding is about keys of an incident, and has cost their clients something. */
    static boolean addsTo(Finding finding, OpenIncident incident) {
        return (finding.kind().explainsHarm() || finding.kind() == FindingKind.OWN_LOCK)
                && mayCause(finding, incident)
                && weaknessOf(finding) < 0
                && !finding.cost().equals(Cost.NONE)
                && incident.members.stream().anyMatch(one -> finding.isAbout(new Subject.OfPattern(one.pattern())));
    }

    Optional<Episode> of(OpenIncident incident) {
        return incident.harm()
                .flatMap(harm -> warnings.stream()
                        .filter(episode -> explains(episode.finding(), harm, incident))
                        .min(Comparator.comparing(
                                Episode::finding,
                                Comparator.comparingInt(Explanation::weaknessOf)
                                        .thenComparing(Finding::isPaused)
                                        .thenComparing(
                                                finding -> finding.pattern().isPresent()))));
    }

    private boolean explains(Finding finding, Suffering harm, OpenIncident incident) {
        if (finding.kind() == FindingKind.REFUSED_CONNECTIONS) {
            return harm.measure() instanceof Measure.RefusedConnections;
        }
        if (finding.kind() == FindingKind.SLOW_DISK) {
            return incident.members.stream().anyMatch(pattern -> isSlowDiskBehind(finding, pattern, harm));
        }
        if (finding.kind() == FindingKind.CAPACITY && finding.keys().isEmpty()) {
            return harm.measure() instanceof Measure.RefusedConnections
                    || incident.members.stream()
                            .anyMatch(pattern -> pattern.ledger()
                                    .since(harm.sinceNanos(), nowNanos)
                                    .has(Item.BUSY));
        }
        return harm.key()
                .map(key -> finding.concerns(key) || bears(finding, account.cutOf(key), harm))
                .orElseGet(() -> incident.members.stream()
                        .anyMatch(pattern -> finding.pattern().equals(Optional.of(pattern.pattern()))
                                || bears(finding, pattern, harm)));
    }

    /** The cause may lie in another pattern, whose keys the holders of this one wait for. */
    private static boolean bears(Finding finding, Cut victim, Suffering harm) {
        return victim.chargesSince(harm.lastNanos() - Suffering.PRESENT_NANOS).areExplainedBy(finding::concerns);
    }
}
