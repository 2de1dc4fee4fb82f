package io.ticketing.server.config;

import static io.ticketing.server.config.ServerSettings.DATA_DIRECTORY;

import io.ticketing.file.UserFolders;
import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.util.Optional;

/** Determines a server's data directory. */
final class DataDirectoryReader {
    private DataDirectoryReader() {}

    /** Returns the data directory, or empty if the server keeps its locks in memory or a problem was reported. */
    static Optional<Path> ofSingleServer(ConfigCheck check) {
        return check.isSet(DATA_DIRECTORY) || check.values().get(ServerSettings.KEEP_LOCKS)
                ? read(check, ClusterConfig.DIRECTORY_OF_SINGLE_SERVER)
                : Optional.empty();
    }

    /** Returns the data directory, which every node has. The result is empty only if a problem was reported. */
    static Optional<Path> ofNode(ConfigCheck check, HostPort self) {
        return read(check, ClusterConfig.directoryNameOf(self));
    }

    /**
     * Returns the configured or default directory. Several servers may share one environment, so each gets its own
     * subdirectory unless the directory comes from a flag or the configuration file.
     */
    private static Optional<Path> read(ConfigCheck check, String ownFolder) {
        if (check.isSet(DATA_DIRECTORY)) {
            boolean isShared = check.values().origin(DATA_DIRECTORY) == SourcedValue.Origin.ENVIRONMENT;
            return check.find(
                    DATA_DIRECTORY, folder -> (isShared ? folder.resolve(ownFolder) : folder).toAbsolutePath());
        }
        Optional<Path> usual = UserFolders.of(check.environment()).nodeData();
        if (usual.isEmpty()) {
            check.report(
                    DATA_DIRECTORY, "This user has no home folder for the server's data. Specify a data directory.");
        }
        return usual.map(folder -> folder.resolve(ownFolder));
    }
}
