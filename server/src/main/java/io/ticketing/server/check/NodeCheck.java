package io.ticketing.server.check;

import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.raft.ClusterAdmin;
import io.ticketing.server.raft.DataDirectory;
import io.ticketing.server.raft.Member;
import io.ticketing.server.raft.MemberList;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the data directory and, for a cluster node, asks the other nodes whether this node is a member. */
final class NodeCheck {
    private static final String DATA = "data directory";
    private static final String CLUSTER = "cluster";
    private static final String VERSIONS = "versions";

    private final ClusterConfig cluster;

    NodeCheck(ClusterConfig cluster) {
        this.cluster = cluster;
    }

    List<StartFinding> check() {
        return cluster.isSingleServer()
                ? List.of(data())
                : Stream.concat(Stream.of(data()), askOtherNodes().stream()).toList();
    }

    private StartFinding data() {
        return DataDirectory.problemOf(cluster)
                .map(problem -> StartFinding.wrong(DATA, problem))
                .orElseGet(() -> StartFinding.fine(
                        DATA, cluster.dataDirectory() + " can be used; its contents were not checked"));
    }

    private List<StartFinding> askOtherNodes() {
        try (ClusterAdmin admin = ClusterAdmin.of(cluster)) {
            return judge(admin.list());
        } catch (IOException unusable) {
            return List.of(StartFinding.wrong(CLUSTER, String.valueOf(unusable.getMessage())));
        }
    }

    List<StartFinding> judge(MemberList found) {
        Optional<StartFinding> versions = found.outdatedNodes()
                .map(outdated -> found.hasUpgradedMajority()
                        ? StartFinding.warning(VERSIONS, outdated)
                        : StartFinding.wrong(VERSIONS, outdated));
        return Stream.concat(Stream.of(membership(found.members())), versions.stream())
                .toList();
    }

    private StartFinding membership(List<Member> members) {
        if (members.isEmpty()) {
            return StartFinding.warning(
                    CLUSTER,
                    "no other node answers. That is normal if this node is the first to start. Otherwise check --raft"
                            + " and the"
                            + " network.");
        }
        String words = members.stream().map(NodeCheck::describe).collect(Collectors.joining(", "));
        Optional<Member> self = members.stream()
                .filter(member -> member.slot() == cluster.slot())
                .findFirst();
        if (self.isEmpty() && !cluster.joins()) {
            return StartFinding.wrong(
                    CLUSTER,
                    "the cluster has no node at slot " + cluster.slot() + " (" + words
                            + "). Start this node with --join, and add it with \"ticketing members add\".");
        }
        return StartFinding.fine(CLUSTER, words);
    }

    private static String describe(Member member) {
        return "slot " + member.slot() + " "
                + member.role()
                        .map(role -> role.name().toLowerCase(Locale.ROOT))
                        .orElse("does not answer");
    }
}
