package io.ticketing.server.raft;

import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.replica.NewerFormat;
import io.ticketing.tls.Causes;
import java.io.IOException;
import java.net.BindException;
import java.util.Optional;

/** Why the log could not be opened, in words that say what to do. */
final class OpeningFailure {
    private static final String START_EMPTY =
            "move this node's data directory away and start it again: it learns all from"
                    + " the others. If no majority is left for that, see \"ticketing members recover --help\".";

    private OpeningFailure() {}

    static IOException of(ClusterConfig cluster, Throwable failure) {
        return new IOException(sentence(cluster, failure), failure);
    }

    private static String sentence(ClusterConfig cluster, Throwable failure) {
        Optional<BindException> taken = Causes.find(BindException.class, failure);
        if (taken.isPresent()) {
            return "Cannot listen for the other nodes on " + cluster.self().raft() + " ("
                    + taken.get().getMessage()
                    + "); is this node running already? Otherwise name another port with --raft, on all nodes alike.";
        }
        Optional<NewerFormat> newer = Causes.find(NewerFormat.class, failure);
        if (newer.isPresent()) {
            return "Cannot open the log in " + RaftSettings.directoryOf(cluster) + ". "
                    + newer.get().getMessage();
        }
        Optional<DamagedData> damaged = Causes.find(DamagedData.class, failure);
        if (damaged.isPresent()) {
            return damaged.get().getMessage() + ". To mend it, " + START_EMPTY;
        }
        return "Cannot open the log in " + RaftSettings.directoryOf(cluster) + ": " + rootOf(failure)
                + ". If it is damaged, " + START_EMPTY;
    }

    /** What the first cause of all says. */
    static String rootOf(Throwable failure) {
        Throwable root = failure;
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            root = cause;
        }
        String message = root.getMessage();
        return message == null ? root.toString() : message;
    }
}
