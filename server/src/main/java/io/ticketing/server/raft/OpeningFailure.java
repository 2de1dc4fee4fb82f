package io.ticketing.server.raft;

import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.net.BindProblem;
import io.ticketing.server.net.TransientFailure;
import io.ticketing.server.replica.NewerFormat;
import io.ticketing.tls.Causes;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Builds the errors for a log that cannot be opened. They advise discarding data only if damage was found: most other
 * causes affect all nodes alike, and an operator who empties all nodes loses every lock.
 */
final class OpeningFailure {
    private OpeningFailure() {}

    static IOException of(ClusterConfig cluster, Throwable failure) {
        Optional<BindException> unbound = Causes.find(BindException.class, failure);
        if (unbound.isPresent()) {
            return ofRaftPort(cluster, unbound.get());
        }
        String cannotOpen = "Cannot open the log in " + RaftSettings.directoryOf(cluster);
        Optional<NewerFormat> newer = Causes.find(NewerFormat.class, failure);
        if (newer.isPresent()) {
            return new IOException(cannotOpen + ". " + newer.get().getMessage(), failure);
        }
        Optional<DamagedData> damaged = Causes.find(DamagedData.class, failure);
        if (damaged.isPresent()) {
            return new IOException(damaged.get().getMessage() + ". " + adviceAfterDamage(cluster), failure);
        }
        return new TransientFailure(
                cannotOpen + ": " + rootOf(failure)
                        + ". No damage was found, so keep the data. Check that the disk is healthy, that this user"
                        + " may read and write the files, and that the process has enough memory and file"
                        + " descriptors. Then start the server again.",
                failure);
    }

    static IOException ofRaftPort(ClusterConfig cluster, IOException failure) {
        return BindProblem.of("the raft port", cluster.raftListener(), ServerSettings.RAFT_OPTIONS, failure);
    }

    static TransientFailure ofUnwritableDisk(Path directory, IOException failure) {
        return new TransientFailure(
                "Nothing can be written in " + directory + ": " + rootOf(failure)
                        + ". Check that the disk is healthy and has free space, then start the server again.",
                failure);
    }

    static String adviceAfterDamage(ClusterConfig cluster) {
        return cluster.isSingleServer()
                ? "The server's locks are lost. Wait until the longest lease of your clients has passed, or a held"
                        + " key may be"
                        + " granted again. Then move the data directory away and start the server."
                : "To repair the node, move its data directory away and start it again. It will copy the data from"
                        + " the other nodes. If those no longer form a majority, see \"ticketing members recover"
                        + " --help\".";
    }

    /** Returns the message of the root cause. */
    static String rootOf(Throwable failure) {
        Throwable root = failure;
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            root = cause;
        }
        String message = root.getMessage();
        return message == null ? root.toString() : message;
    }
}
