package io.ticketing.app.console.views.cluster.nodes;

import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.ReplicaState;
import java.util.Optional;

/** Formats the texts above the keys of the selected node. */
final class ReplicaFormatter {
    private final Texts texts;
    private final boolean isRecorded;

    ReplicaFormatter(Texts texts, boolean isRecorded) {
        this.texts = texts;
        this.isRecorded = isRecorded;
    }

    /** Sums up the node's keys, or explains why there are none. */
    String summary(NodeRow row, Optional<ReplicaState> replica) {
        return replica.filter(ReplicaState::isRead).map(this::counts).orElseGet(() -> whyUnread(row.node()));
    }

    private String whyUnread(NodeState node) {
        if (!node.isLive() || !node.isOfCluster()) {
            return texts.text("replica.unseen");
        }
        return texts.text(isRecorded ? "replica.unrecorded" : "replica.reading");
    }

    private String counts(ReplicaState replica) {
        if (!replica.isCompared()) {
            return texts.text("replica.keys.uncompared", Formats.count(replica.keys()));
        }
        String keys = texts.text("replica.keys", Formats.count(replica.keys()), Formats.count(replica.matching()));
        return replica.differing() + replica.lagging() == 0
                ? texts.text("replica.alike", keys)
                : texts.text(
                        "replica.counts", keys, Formats.count(replica.differing()), Formats.count(replica.lagging()));
    }

    /**
     * Describes the age of the node's data, and that of the leader's data if they were compared. It is empty for a node
     * that has not applied its log, because a recent reading of such a node can still have old keys.
     */
    String ages(NodeRow row, ReplicaState replica, Optional<NodeRow> leader, long nowNanos) {
        if (row.node().facts().figures().getLogUnapplied()) {
            return "";
        }
        String name = row.node().name();
        String here = age(row, nowNanos);
        if (leader.isEmpty()) {
            return texts.text("replica.ages.leaderless", name, here);
        }
        return replica.isCompared()
                ? texts.text("replica.ages", name, here, leader.get().node().name(), age(leader.get(), nowNanos))
                : texts.text("replica.age", name, here);
    }

    private static String age(NodeRow row, long nowNanos) {
        return Formats.duration(nowNanos - row.node().facts().asOfNanos());
    }
}
