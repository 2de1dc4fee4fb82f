package io.ticketing.server.raft;

import io.ticketing.server.config.ClusterConfig;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.util.FileUtils;

/**
 * Where a node keeps what. Ratis has {@link #log} and {@link #snapshots}, and passes over the files beside them, as do releases that
 * do not know those.
 *
 * @param directory the log's own, of one group
 */
record NodeFiles(Path directory) {
    static NodeFiles of(ClusterConfig cluster) {
        return new NodeFiles(RaftSettings.directoryOf(cluster)
                .resolve(Peers.groupIdOf(cluster).getUuid().toString()));
    }

    Path log() {
        return directory.resolve("current");
    }

    Path snapshots() {
        return directory.resolve("sm");
    }

    /** Ratis gives each transfer a folder here, and leaves that of one which breaks off for good. */
    void deleteIncomingSnapshots() throws IOException {
        FileUtils.deleteFully(directory.resolve("tmp"));
    }

    /** Is there from a start without data until {@link Admission} lets the node vote. */
    Path notAdmitted() {
        return directory.resolve("not-admitted");
    }

    /** Says why the node is no member any more. */
    Path removed() {
        return directory.resolve("removed.txt");
    }

    Path memberAddresses() {
        return directory.resolve("member-addresses");
    }

    Path termCeiling() {
        return directory.resolve("term-ceiling");
    }

    Path grantAges() {
        return directory.resolve("grant-ages");
    }

    Path reserve() {
        return directory.resolve("reserve");
    }

    Path flushProbe() {
        return directory.resolve("flush-probe");
    }

    Path roomProbe() {
        return directory.resolve("room-probe");
    }
}
