package io.ticketing.app.console.views.cluster.nodes;

import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ReplicaState;
import java.util.Optional;

/** Formats the comparison of a follower's replica with the leader's keys. */
final class ReplicaFormatter {
    private final Texts texts;
    private final boolean isRecorded;

    ReplicaFormatter(Texts texts, boolean isRecorded) {
        this.texts = texts;
        this.isRecorded = isRecorded;
    }

    /** Summarizes the comparison, or explains why there is none. */
    String summary(NodeRow row, Optional<ReplicaState> replica) {
        if (row.leads()) {
            return texts.text("replica.leads");
        }
        if (row.node().isRefused() || !row.node().isOfCluster()) {
            return texts.text("replica.unseen");
        }
        return replica.filter(ReplicaState::isRead)
                .map(this::counts)
                .orElseGet(() -> texts.text(isRecorded ? "replica.unrecorded" : "replica.reading"));
    }

    private String counts(ReplicaState replica) {
        String keys = texts.text("replica.keys", Formats.count(replica.keys()), Formats.count(replica.matching()));
        return replica.differing() + replica.lagging() == 0
                ? texts.text("replica.alike", keys)
                : texts.text(
                        "replica.counts", keys, Formats.count(replica.differing()), Formats.count(replica.lagging()));
    }

    /** Describes the age of the follower's data and of the leader's data. */
    String ages(NodeRow row, Optional<NodeRow> leader, long nowNanos) {
        String here = age(row, nowNanos);
        return leader.map(found -> texts.text(
                        "replica.ages", row.node().name(), here, found.node().name(), age(found, nowNanos)))
                .orElseGet(
                        () -> texts.text("replica.ages.leaderless", row.node().name(), here));
    }

    private static String age(NodeRow row, long nowNanos) {
        return Formats.duration(nowNanos - row.node().facts().asOfNanos());
    }
}
