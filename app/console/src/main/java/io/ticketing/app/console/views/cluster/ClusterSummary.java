package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.views.cluster.drills.InjectedFaults;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import java.util.List;
import java.util.Optional;

/** Sums up a cluster: its leader, its nodes and their faults, and its current or last outage. */
final class ClusterSummary {
    private final Texts texts = Texts.forPackageOf(ClusterSummary.class);
    private final ClusterTimeline timeline;
    private final Nodes nodes;
    private final InjectedFaults faults;

    ClusterSummary(ClusterTimeline timeline, InjectedFaults faults) {
        this.timeline = timeline;
        this.nodes = timeline.nodes();
        this.faults = faults;
    }

    Headline headline(long nowNanos) {
        Optional<Downtime> ongoing = timeline.ongoing(nowNanos);
        if (ongoing.isPresent()) {
            String outage = texts.text(
                    "ongoing." + ongoing.get().kind(),
                    Formats.seconds(ongoing.get().gap().nanos()));
            return new Headline(
                    StatusLine.Health.ALARM,
                    nodes.missingLeader()
                            .map(missing -> texts.text("ongoing.explained", outage, missing.problem()))
                            .orElse(outage));
        }
        String status = faults.named().isEmpty()
                ? leadership()
                : texts.text("faults.active", leadership(), String.join(", ", faults.named()));
        List<Downtime> outages = timeline.outages(nowNanos);
        return new Headline(
                nodes.leader().isPresent() && nodes.all().stream().allMatch(this::worksNormally)
                        ? StatusLine.Health.GOOD
                        : StatusLine.Health.WARNING,
                outages.isEmpty()
                        ? status
                        : texts.text(
                                "last." + outages.getLast().kind(),
                                status,
                                outages.getLast().gap().length()));
    }

    private String leadership() {
        List<NodeState> all = nodes.all();
        long reachable = all.stream().filter(NodeState::isReachable).count();
        long normal = all.stream().filter(this::worksNormally).count();
        return nodes.leader()
                .map(node -> texts.text(normal == reachable ? "calm" : "impaired", node.name(), normal, all.size()))
                .or(() -> nodes.missingLeader().map(missing -> Texts.localized(missing.problem())))
                .orElseGet(() -> texts.text("calm.leaderless", reachable, all.size()));
    }

    /** The console still reaches a node that is isolated from the others, but that node does not know their leader. */
    private boolean worksNormally(NodeState node) {
        boolean isAstray = node.hasStatistics()
                && !node.isRelay()
                && nodes.leader()
                        .filter(leader -> leader.slot() != node.slot() && leader.slot() != node.claimedLeader())
                        .isPresent();
        return node.isReachable() && !isAstray && faults.of(node.slot()).isEmpty();
    }
}
