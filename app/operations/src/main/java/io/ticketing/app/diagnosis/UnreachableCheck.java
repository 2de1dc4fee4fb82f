package io.ticketing.app.diagnosis;

import io.ticketing.app.state.Link;
import io.ticketing.app.state.NodeState;
import io.ticketing.app.state.Nodes;
import java.util.List;
import java.util.OptionalLong;

/** Reports that the observer cannot reach the server, the leader or a node. Clients may still be able to reach it. */
final class UnreachableCheck implements Check {
    /** How long a follower must be unreachable to be reported. A reconnect takes less time. */
    private static final long GRACE_NANOS = 3 * SECOND;

    /** How long the server must be unreachable to be reported. A planned restart usually takes less time. */
    private static final long RESTART_NANOS = 5 * SECOND;

    private final NodeWatch watch;

    UnreachableCheck(NodeWatch watch) {
        this.watch = watch;
    }

    @Override
    public FindingKind kind() {
        return FindingKind.UNREACHABLE;
    }

    @Override
    public boolean needsKeys() {
        return false;
    }

    @Override
    public void examine(Examination now) {
        Nodes nodes = now.state().nodes();
        if (nodes.link() instanceof Link.NoLeader none) {
            watch.withoutLeaderSince(now.nanos())
                    .ifPresent(sinceNanos -> examineLeader(none.claimed(), sinceNanos, now));
        } else if (nodes.leader().isPresent()) {
            nodes.all().forEach(node -> examineFollower(node, now));
        } else if (!nodes.all().isEmpty()
                && nodes.all().stream().allMatch(node -> watch.absence(node).isPresent())) {
            examineServer(nodes, now);
        }
    }

    private void examineServer(Nodes nodes, Examination now) {
        List<NodeWatch.Absence> absences = nodes.all().stream()
                .flatMap(node -> watch.absence(node).stream())
                .toList();
        long sinceNanos =
                absences.stream().mapToLong(NodeWatch.Absence::sinceNanos).max().orElseThrow();
        if (now.nanos() - sinceNanos >= RESTART_NANOS || nodes.link() instanceof Link.Refused) {
            Symptom symptom = symptom("", Severity.WARNING, sinceNanos, now)
                    .says(nodes.isCluster() ? "unreachable.cluster" : "unreachable.server", Sentence.time(sinceNanos));
            absences.stream()
                    .flatMap(absence -> absence.reason().stream())
                    .findFirst()
                    .ifPresent(reason -> symptom.says("unreachable.reason", reason));
            now.report(symptom);
        }
    }

    private void examineLeader(String claimed, long sinceNanos, Examination now) {
        now.state().nodes().all().stream()
                .filter(node -> !claimed.isEmpty()
                        && node.isLive()
                        && NodeState.nameOf(node.claimedLeader()).equals(claimed))
                .findFirst()
                .ifPresent(witness -> now.report(symptom(claimed, Severity.WARNING, sinceNanos, now)
                        .says("unreachable.leader", witness.name(), claimed)));
    }

    private void examineFollower(NodeState node, Examination now) {
        OptionalLong contactNanos = NodeWatch.lastContactNanos(now.state().nodes(), node);
        watch.absence(node)
                .filter(absence -> contactNanos.orElse(Long.MIN_VALUE)
                        > Math.max(absence.sinceNanos() + GRACE_NANOS, now.nanos() - GRACE_NANOS))
                .filter(_ -> now.nanos() - now.seen().tracker().termSinceNanos() > 2 * GRACE_NANOS)
                .ifPresent(absence -> now.report(symptom(node.name(), Severity.NOTICE, absence.sinceNanos(), now)
                        .says("unreachable.follower", node.name())));
    }

    private Symptom symptom(String node, Severity severity, long sinceNanos, Examination now) {
        return new Symptom(kind(), node, severity, sinceNanos)
                .about(node)
                .seconds("unseenSeconds", now.nanos() - sinceNanos)
                .advises(new NextStep.CheckConnection(), "unreachable.advice")
                .chart(() -> watch.chart(now.state().nodes(), now.nanos()));
    }
}
