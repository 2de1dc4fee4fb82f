package io.ticketing.server.raft;

import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.net.BindProblem;
import io.ticketing.server.net.TransientStartException;
import io.ticketing.server.replica.NewerFormatException;
import io.ticketing.tls.Causes;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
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
        if (failure instanceof StorageLayout.StrayFileException stray) {
            return stray;
        }
        Optional<AccessDeniedException> denied = Causes.find(AccessDeniedException.class, failure);
        if (denied.isPresent()) {
            return ofPermission(denied.get());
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

    static TransientStartException ofUnwritableDisk(ClusterConfig cluster, IOException failure) {
        if (failure instanceof AccessDeniedException denied) {
            return ofPermission(denied);
        }
        return new TransientStartException(
                "Nothing can be written in " + cluster.dataDirectory() + ": " + rootMessage(failure)
                        + ". Check that the disk is healthy and has free space, then start the server again."
                        + (cluster.isPlainServer()
                                ? " If it has not run before, you can instead " + cluster.wayOut()
                                : ""),
                failure);
    }

    private static TransientStartException ofPermission(AccessDeniedException denied) {
        return new TransientStartException(
                "This user may not read or write " + denied.getFile() + ". Keep the data, make the server's user the"
                        + " owner of the data directory and of everything in it, and start the server again.",
                denied);
    }

    /** Returns how to go on without the data. The advice must be safe even if it is followed on all nodes. */
    static String adviceAfterDamage(ClusterConfig cluster) {
        return cluster.isSingleServer()
                ? "To start without the locks, keep the server stopped until the longest lease of your clients has"
                        + " passed, or a held key may be granted again. Then move the data directory away or empty it,"
                        + " and start the server."
                : "If \"ticketing members list\" shows that the other nodes have a leader, move this node's data"
                        + " directory away and start it again. It will copy the data from them. If they cannot elect"
                        + " one, see \"ticketing members recover --help\". Empty all nodes only after the cluster has"
                        + " been stopped for the longest lease of your clients, or a held key may be granted again.";
    }

    /** Returns the message of the root cause. */
    static String rootMessage(Throwable failure) {
        Throwable root = failure;
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            root = cause;
        }
        String message = root.getMessage();
        if (message == null) {
            return root.toString();
        }
        // For the most common failures, Java gives only the path.
        return switch (root) {
            case AccessDeniedException denied when denied.getReason() == null -> message + ": Permission denied";
            case NoSuchFileException missing
            when missing.getReason() == null -> message + ": No such file or directory";
            case FileAlreadyExistsException taken
            when taken.getReason() == null -> message + ": Another file is in the way";
            default -> message;
        };
    }
}
