package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Finds a cluster in which none of the responding nodes knows a leader. */
final class NoLeaderCheck implements Check {
    /** How long a cluster must lack a leader to be reported. An ordinary failover takes less time. */
    static final long ELECTION_NANOS = 5 * SECOND;

    private final NodeAbsences absences;
    private final AnsweringNodes counts;

    NoLeaderCheck(NodeAbsences absences, AnsweringNodes counts) {
        this.absences = absences;
        this.counts = counts;
    }

    @Override
    public FindingKind kind() {
        return FindingKind.NO_LEADER;
    }

    @Override
    public boolean worksThroughRelay() {
        return false;
    }

    @Override
    public boolean needsKeys() {
        return false;
    }

    @Override
    public void examine(CheckRound now) {
        Nodes nodes = now.state().nodes();
        OptionalLong sinceNanos = absences.withoutLeaderSince(now.nanos() - ELECTION_NANOS);
        if (sinceNanos.isEmpty()
                || !(nodes.link() instanceof Link.NoLeader none)
                || !none.claimed().isEmpty()) {
            return;
        }
        List<NodeState> away =
                nodes.all().stream().filter(node -> !node.isLive()).toList();
        int answering = nodes.all().size() - away.size();
        int missing = AnsweringNodes.majority(nodes) - answering;
        List<String> names = away.stream()
                .map(node -> NodeDownCheck.nameWithAddress(node, nodes))
                .toList();
        Symptom symptom = new Symptom(kind(), "", Severity.CRITICAL, sinceNanos.getAsLong())
                .withSubject(away.stream().map(NodeState::name).collect(Collectors.joining(",")))
                .withLostTime(now.nanos() - sinceNanos.getAsLong())
                .withIntensity(missing)
                .count("nodes", nodes.all().size())
                .count("answering", answering)
                .count("majority", AnsweringNodes.majority(nodes))
                .seconds("withoutLeaderSeconds", now.nanos() - sinceNanos.getAsLong())
                .chart(() -> counts.chart(nodes, now.nanos()));
        if (missing <= 0) {
            symptom.addSentence("leaderless.election", answering, nodes.all().size())
                    .withAdvice(new NextStep.ShowNodes(), "leaderless.advice.election");
        } else {
            boolean areStopped = away.stream().allMatch(node -> absences.unseen(node)
                    .filter(NodeAbsences.Unseen::isRefused)
                    .isPresent());
            symptom.addSentence(
                            areStopped ? "leaderless.stopped" : "leaderless.silent",
                            answering,
                            nodes.all().size(),
                            missing)
                    .withAdvice(new NextStep.ShowNodes(), "leaderless.advice", missing, names);
        }
        now.report(symptom);
    }
}
