package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.nodes.NodeAbsences.GRACE_NANOS;

import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.MissingObserverPort;
import io.ticketing.app.operations.state.NodeDisk;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.ObservedRelay;
import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reports that this program cannot reach the server, the leader or a node. Lock clients may still be able to reach that
 * machine. It also reports a relay that cannot reach its server or a majority of its cluster.
 */
record UnreachableCheck(NodeAbsences absences, AnsweringNodes counts) implements Check {
    /** How long the server must be unreachable to be reported. A planned restart usually takes less time. */
    private static final long RESTART_NANOS = 5 * SECOND;

    @Override
    public void examine(CheckRound now) {
        Nodes nodes = now.state().nodes();
        if (now.hasFound(FindingKind.STALLED) && !nodes.link().isLive()) {
            // The server has said why it is silent.
            return;
        }
        if (nodes.isDownBehindRelay()) {
            reportBehindRelay(nodes, now);
        } else if (nodes.link() instanceof Link.NoLeader none) {
            absences.withoutLeaderSince(now.nanos() - NoLeaderCheck.ELECTION_NANOS)
                    .ifPresent(sinceNanos -> examineLeader(none.claimed(), sinceNanos, now));
        } else if (nodes.leader().isPresent()) {
            nodes.all().forEach(node -> examineFollower(node, now));
        } else if (!nodes.all().isEmpty()
                && nodes.all().stream().allMatch(node -> absences.unseen(node).isPresent())) {
            examineServer(nodes, now);
        }
    }

    /** There is no grace period, because the relay knows this only from having turned a client away. */
    private void reportBehindRelay(Nodes nodes, CheckRound now) {
        List<String> servers = ObservedRelay.of(nodes).orElseThrow().unreachable();
        long sinceNanos = nodes.all().stream()
                .flatMapToLong(node -> absences.missedSince(node).stream())
                .max()
                .orElse(now.nanos());
        String sentence = nodes.isCluster() ? "relay.cluster" : "relay.server";
        now.report(symptom("relay", Severity.CRITICAL, sinceNanos, now)
                .withSubject(String.join(",", servers))
                .withLostTime(now.nanos() - sinceNanos)
                .addSentence(sentence, servers, servers.size(), nodes.all().size())
                .withAdvice(new NextStep.ShowNodes(), "relay.advice", servers));
    }

    private void examineServer(Nodes nodes, CheckRound now) {
        List<NodeAbsences.Unseen> periods = nodes.all().stream()
                .flatMap(node -> absences.unseen(node).stream())
                .toList();
        long sinceNanos = periods.stream()
                .mapToLong(NodeAbsences.Unseen::sinceNanos)
                .max()
                .orElseThrow();
        if (now.nanos() - sinceNanos >= RESTART_NANOS || nodes.link() instanceof Link.Refused) {
            Symptom symptom = symptom("", Severity.WARNING, sinceNanos, now);
            Optional<Problem> tooOld =
                    nodes.all().stream().flatMap(node -> node.tooOld().stream()).findFirst();
            if (tooOld.isPresent()) {
                now.report(
                        symptom.addSentence("unreachable.old").withAdvice("unreachable.observer.advice", tooOld.get()));
                return;
            }
            MissingObserverPort.adviceFor(now.state())
                    .ifPresentOrElse(
                            advice -> symptom.addSentence("unreachable.observer")
                                    .withAdvice("unreachable.observer.advice", advice),
                            () -> symptom.addSentence(
                                    nodes.isCluster() ? "unreachable.cluster" : "unreachable.server",
                                    FindingMessage.time(sinceNanos)));
            List<NodeDisk> fatal = NodeDisk.lastSeenBad(nodes.all());
            if (!fatal.isEmpty()) {
                symptom.addSentence("unreachable.disks", NodeDisk.names(fatal), fatal.size())
                        .withAdvice(new NextStep.ShowNodes(), "unreachable.advice.disks", NodeDisk.names(fatal));
            }
            periods.stream()
                    .flatMap(absence -> absence.reason().stream())
                    .findFirst()
                    .ifPresent(reason -> symptom.addSentence("unreachable.reason", reason));
            now.report(symptom);
        }
    }

    private void examineLeader(String claimed, long sinceNanos, CheckRound now) {
        now.state().nodes().all().stream()
                .filter(node -> !claimed.isEmpty()
                        && node.isLive()
                        && NodeState.nameOf(node.claimedLeader()).equals(claimed))
                .findFirst()
                .ifPresent(witness -> now.report(symptom(claimed, Severity.WARNING, sinceNanos, now)
                        .addSentence("unreachable.leader", witness.name(), claimed)));
    }

    private void examineFollower(NodeState node, CheckRound now) {
        OptionalLong contactNanos = absences.lastReplyNanos(node);
        absences.unseen(node)
                .filter(absence -> contactNanos.orElse(Long.MIN_VALUE)
                        > Math.max(absence.sinceNanos() + GRACE_NANOS, now.nanos() - GRACE_NANOS))
                .filter(_ -> now.nanos() - now.tracker().termSinceNanos() > 2 * GRACE_NANOS)
                .ifPresent(absence -> now.report(symptom(node.name(), Severity.NOTICE, absence.sinceNanos(), now)
                        .addSentence("unreachable.follower", node.name())));
    }

    private Symptom symptom(String node, Severity severity, long sinceNanos, CheckRound now) {
        return new Symptom(FindingKind.UNREACHABLE, node, severity, sinceNanos)
                .withSubject(node)
                .seconds("unseenSeconds", now.nanos() - sinceNanos)
                .withAdvice(new NextStep.CheckConnection(), "unreachable.advice")
                .chart(() -> counts.chart(now.state().nodes(), now.nanos()));
    }
}
