package io.ticketing.server.config;

import static io.ticketing.server.config.ServerSettings.DATA_DIRECTORY;
import static io.ticketing.server.config.ServerSettings.IN_MEMORY;
import static io.ticketing.server.config.ServerSettings.KEEP_LOCKS;

import io.ticketing.file.UserFolders;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Determines a server's data directory. */
final class DataDirectoryReader {
    private DataDirectoryReader() {}

    /** Returns the server's log, or empty if the server keeps its locks in memory or a problem was reported. */
    static Optional<ClusterConfig> ofSingleServer(ConfigCheck check, List<Listener> listeners) {
        Optional<Boolean> keepsLocks = check.values().find(KEEP_LOCKS);
        if (check.values().get(IN_MEMORY)) {
            if (isFlag(check, DATA_DIRECTORY) || (isFlag(check, KEEP_LOCKS) && keepsLocks.orElse(false))) {
                check.report(IN_MEMORY, "This contradicts --data-dir and --keep-locks. Remove one of the flags.");
            }
            return Optional.empty();
        }
        PortClaim claim = PortClaim.of(listeners, !check.isSet(DATA_DIRECTORY) && keepsLocks.isEmpty());
        Optional<Path> directory = Optional.empty();
        if (check.isSet(DATA_DIRECTORY)) {
            directory = named(check, ClusterConfig.DIRECTORY_OF_SINGLE_SERVER);
        } else if (keepsLocks.orElse(!claim.ports().isEmpty())) {
            directory = inStateDirectory(check, claim);
        }
        return directory.map(found -> ClusterConfig.ofSingleServer(found, claim, check.values()));
    }

    private static boolean isFlag(ConfigCheck check, Setting<?> setting) {
        return check.values().origin(setting) == SourcedValue.Origin.FLAG;
    }

    private static Optional<Path> inStateDirectory(ConfigCheck check, PortClaim claim) {
        Optional<Path> folder = usualFolder(check, ClusterConfig.WAYS_OUT_OF_SINGLE_SERVER);
        try {
            return folder.isEmpty() ? folder : Optional.of(new SingleServerDirectories(folder.get()).of(claim));
        } catch (IllegalArgumentException unclear) {
            check.report(DATA_DIRECTORY, String.valueOf(unclear.getMessage()));
        } catch (IOException unreadable) {
            check.report(
                    DATA_DIRECTORY,
                    "This user cannot read " + folder.orElseThrow()
                            + ", where the server keeps its data. If the server has run before, fix the permissions of that folder. Otherwise "
                            + ClusterConfig.WAYS_OUT_OF_SINGLE_SERVER);
        }
        return Optional.empty();
    }

    /** Returns the data directory, which every node has. The result is empty only if a problem was reported. */
    static Optional<Path> ofNode(ConfigCheck check, HostPort self) {
        if (check.values().get(IN_MEMORY)) {
            check.report(IN_MEMORY, "A cluster node always stores its locks. Remove this flag.");
        }
        String name = ClusterConfig.directoryNameOf(self);
        return check.isSet(DATA_DIRECTORY)
                ? named(check, name)
                : usualFolder(check, ClusterConfig.WAY_OUT_OF_NODE).map(folder -> folder.resolve(name));
    }

    /** Several servers may share one environment, so each gets its own subdirectory of a directory that it names. */
    private static Optional<Path> named(ConfigCheck check, String ownFolder) {
        boolean isShared = check.values().origin(DATA_DIRECTORY) == SourcedValue.Origin.ENVIRONMENT;
        return check.find(DATA_DIRECTORY, folder -> (isShared ? folder.resolve(ownFolder) : folder).toAbsolutePath());
    }

    private static Optional<Path> usualFolder(ConfigCheck check, String wayOut) {
        Optional<Path> usual = UserFolders.of(check.environment()).nodeData();
        if (usual.isEmpty()) {
            check.report(DATA_DIRECTORY, "This user has no home folder for the server's data, so " + wayOut);
        }
        return usual;
    }
}
