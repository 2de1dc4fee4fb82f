package io.ticketing.server.raft;

import io.ticketing.server.config.ClusterConfig;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.util.FileUtils;

/**
 * The paths of a node's files. Ratis owns {@link #log} and {@link #snapshots} and ignores the other files, as do older
 * releases that do not know them.
 *
 * @param directory the storage directory of the Raft group
 */
record NodeFiles(Path directory) {
    static NodeFiles of(ClusterConfig cluster) {
        return new NodeFiles(RaftSettings.directoryOf(cluster)
                .resolve(RaftPeers.groupIdOf(cluster).getUuid().toString()));
    }

    Path log() {
        return directory.resolve("current");
    }

    Path snapshots() {
        return directory.resolve("sm");
    }

    /**
     * Deletes partly received snapshots. Ratis creates a directory for each transfer, and never removes it if the
     * transfer is aborted.
     */
    void deleteIncomingSnapshots() throws IOException {
        FileUtils.deleteFully(directory.resolve("tmp"));
    }

    /**
     * Returns the path of a marker file that means "this node may not vote yet". The file exists from a start without
     * data until {@link VoterAdmissionPolicy} lets the node vote.
     */
    Path notAdmitted() {
        return directory.resolve("not-admitted");
    }

    /** Returns the file that explains why the node is no longer a member. */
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
