package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.views.cluster.drills.InjectedFaults;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.operations.analysis.nodes.BrokenLinks;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.MissingLeader;
import io.ticketing.app.operations.state.NodeDisk;
import io.ticketing.app.operations.state.NodePair;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says in a few words what is wrong with a node: its injected faults, its broken links and its slow disk. */
final class NodeTroubles {
    private final Texts texts = Texts.forPackageOf(NodeTroubles.class);
    private final Nodes nodes;
    private final InjectedFaults faults;
    private final BrokenLinks observed;

    NodeTroubles(Nodes nodes, InjectedFaults faults) {
        this.nodes = nodes;
        this.faults = faults;
        this.observed = new BrokenLinks(nodes);
    }

    List<String> of(NodeState node) {
        List<String> troubles = new ArrayList<>();
        List<Integer> peers = unlinkedPeers(node.slot());
        if (!peers.isEmpty()) {
            troubles.add(texts.text(
                    "facts.unlinked", peers.stream().map(NodeState::nameOf).collect(Collectors.joining(", "))));
        }
        List<PlacedFault> own = ownFaults(node.slot());
        if (!own.isEmpty()) {
            troubles.add(texts.text(
                    "facts.fault",
                    own.stream().map(DrillReportFormatter.LOCALIZED::action).collect(Collectors.joining(", "))));
        }
        NodeDisk disk = new NodeDisk(node);
        if (own.isEmpty() && node.isLive() && disk.isSlow()) {
            troubles.add(texts.text("facts.disk", Formats.measured(Duration.ofNanos(disk.flushNanos()))));
        }
        return troubles;
    }

    /** Returns the slow disks if a majority answers, has no leader, and cannot elect one without them. */
    List<NodeDisk> disksDelayingElection() {
        return nodes.missingLeader().orElse(null) instanceof MissingLeader.NoneElected
                ? neededSlowDisks(NodeState::isLive)
                : List.of();
    }

    /** Returns the slow disks if the leader has a majority, and cannot commit without them. */
    List<NodeDisk> disksDelayingGrants() {
        return nodes.leader().map(leader -> neededSlowDisks(leader::hears)).orElse(List.of());
    }

    /** If too few nodes take part, quicker disks would not help, so none is blamed. */
    private List<NodeDisk> neededSlowDisks(Predicate<NodeState> takesPart) {
        boolean hasMajority =
                2 * nodes.all().stream().filter(takesPart).count() > nodes.all().size();
        List<NodeDisk> slow = NodeDisk.where(nodes, NodeDisk::isSlow);
        return hasMajority && NodeDisk.areNeeded(slow, nodes) ? slow : List.of();
    }

    /** Returns the injected faults of the node itself, and not those of its links. */
    List<PlacedFault> ownFaults(int slot) {
        return faults.of(slot).stream().filter(fault -> fault.link().isEmpty()).toList();
    }

    /** Returns the nodes to which this one has a broken link. An injected cut counts before the nodes notice it. */
    List<Integer> unlinkedPeers(int slot) {
        return Stream.concat(faults.cutLinks().stream(), observed.all().stream())
                .filter(link -> link.contains(slot))
                .map(link -> link.other(slot))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the broken links that no injected cut of a single link explains. */
    List<NodePair> unexplainedLinks() {
        return observed.all().stream()
                .filter(link -> !faults.cutLinks().contains(link))
                .toList();
    }
}
