package io.ticketing.server.config;

import static io.ticketing.server.config.ServerSettings.DATA_DIRECTORY;

import io.ticketing.file.UserFolders;
import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.util.Optional;

/** Reads where a server keeps its locks. */
final class DataDirectoryReader {
    private DataDirectoryReader() {}

    /** Empty for a server that keeps its locks in memory, and after a problem. */
    static Optional<Path> ofSingleServer(ConfigCheck check) {
        return check.isNamed(DATA_DIRECTORY) || check.values().get(ServerSettings.KEEP_LOCKS)
                ? read(check, ClusterConfig.DIRECTORY_OF_SINGLE_SERVER)
                : Optional.empty();
    }

    /** A node always has one. Empty after a problem. */
    static Optional<Path> ofNode(ConfigCheck check, HostPort self) {
        return read(check, ClusterConfig.directoryNameOf(self));
    }

    /** Several servers may be started with one environment, so each gets a folder of its own unless a flag or a file names one. */
    private static Optional<Path> read(ConfigCheck check, String ownFolder) {
        if (check.isNamed(DATA_DIRECTORY)) {
            boolean isShared = check.values().origin(DATA_DIRECTORY) == SourcedValue.Origin.ENVIRONMENT;
            return check.find(
                    DATA_DIRECTORY, folder -> (isShared ? folder.resolve(ownFolder) : folder).toAbsolutePath());
        }
        Optional<Path> usual = UserFolders.of(check.environment()).nodeData();
        if (usual.isEmpty()) {
            check.report(
                    DATA_DIRECTORY, "This user has no home folder to keep the server's data in; name a directory.");
        }
        return usual.map(folder -> folder.resolve(ownFolder));
    }
}
