package io.ticketing.server.raft;

import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.net.BindProblem;
import io.ticketing.server.net.TransientStartException;
import io.ticketing.server.replica.NewerFormatException;
import io.ticketing.tls.Causes;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Builds the errors for a log that cannot be opened. They advise discarding data only if damage was found: most other
 * causes affect all nodes alike, and an operator who empties all nodes loses every lock.
 */
final class LogOpenErrors {
    private LogOpenErrors() {}

    static IOException of(ClusterConfig cluster, Throwable failure) {
        Optional<BindException> unbound = Causes.find(BindException.class, failure);
        if (unbound.isPresent()) {
            return ofRaftPort(cluster, unbound.get());
        }
        String cannotOpen = "Cannot open the log in " + RaftSettings.directoryOf(cluster);
        Optional<NewerFormatException> newer = Causes.find(NewerFormatException.class, failure);
        if (newer.isPresent()) {
            return new IOException(cannotOpen + ". " + newer.get().getMessage(), failure);
        }
        Optional<CorruptDataException> damaged = Causes.find(CorruptDataException.class, failure);
        if (damaged.isPresent()) {
            return new IOException(damaged.get().getMessage() + ". " + adviceAfterDamage(cluster), failure);
        }
        return new TransientStartException(
                cannotOpen + ": " + rootMessage(failure)
                        + ". No damage was found, so keep the data. Check that the disk is healthy, that this user"
                        + " may read and write the files, and that the process has enough memory and file"
                        + " descriptors. Then start the server again.",
                failure);
    }

    static IOException ofRaftPort(ClusterConfig cluster, IOException failure) {
        return BindProblem.of("the raft port", cluster.raftListener(), ServerSettings.RAFT_OPTIONS, failure);
    }

    static TransientStartException ofUnwritableDisk(Path directory, IOException failure) {
        return new TransientStartException(
                "Nothing can be written in " + directory + ": " + rootMessage(failure)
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
    static String rootMessage(Throwable failure) {
        Throwable root = failure;
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            root = cause;
        }
        String message = root.getMessage();
        return message == null ? root.toString() : message;
    }
}
