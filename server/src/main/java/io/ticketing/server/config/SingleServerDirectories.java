package io.ticketing.server.config;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the data directory of a single server that names none. A server goes on with the directory that was last used
 * on one of its ports, so that neither {@code keep-locks} nor a further listener loses its locks. Otherwise a server
 * with {@code keep-locks} gets {@code single}, and a plain one {@code single-PORT}.
 *
 * @param folder the program's folder in the user's state directory
 */
record SingleServerDirectories(Path folder) {
    private static final String SHARED = ClusterConfig.DIRECTORY_OF_SINGLE_SERVER;
    private static final Pattern NAME = Pattern.compile(SHARED + "(-\\d{1,5})?");

    /**
     * Returns the server's directory, which may not exist yet.
     *
     * @throws IllegalArgumentException with a message for the user if the server's locks may be in several places
     */
    Path of(PortClaim server) throws IOException {
        List<Path> own = usedBy(server);
        if (own.size() > 1) {
            throw new IllegalArgumentException("Both " + own.get(0) + " and " + own.get(1)
                    + " have the locks of a server with one of these ports. Keep both servers stopped until the"
                    + " longest lease of their clients has passed, and then delete one of the directories.");
        }
        if (!own.isEmpty()) {
            return own.getFirst();
        }
        Path shared = folder.resolve(SHARED);
        Path chosen = !server.isPlain() || isWithoutServer(shared)
                ? shared
                : namedAfter(server.ports().getFirst());
        // A server with keep-locks has always kept its directory when its port changed.
        Optional<PortClaim> other = PortClaim.read(chosen).filter(claim -> claim.isPlain() || server.isPlain());
        if (other.isPresent()) {
            throw new IllegalArgumentException(chosen + " was last used by a server on the ports "
                    + other.get().ports() + ". If this server's locks are in it, name that directory with --data-dir."
                    + " Otherwise name a new directory.");
        }
        return chosen;
    }

    private Path namedAfter(int port) {
        return folder.resolve(SHARED + "-" + port);
    }

    private List<Path> usedBy(PortClaim server) throws IOException {
        List<Path> used = new ArrayList<>();
        if (!Files.isDirectory(folder)) {
            return used;
        }
        try (DirectoryStream<Path> all = Files.newDirectoryStream(
                folder, entry -> NAME.matcher(entry.getFileName().toString()).matches())) {
            for (Path directory : all) {
                if (PortClaim.read(directory)
                        .map(server::sharesAPortWith)
                        .orElseGet(() -> isNamedAfter(server, directory))) {
                    used.add(directory);
                }
            }
        }
        return used.stream().sorted().toList();
    }

    private boolean isNamedAfter(PortClaim server, Path directory) {
        return server.ports().stream().map(this::namedAfter).anyMatch(directory::equals);
    }

    /**
     * Returns whether the directory exists, names no ports and is not in use. Versions before 0.7.0 left it so, and its
     * server may just have dropped {@code keep-locks}.
     */
    private static boolean isWithoutServer(Path directory) throws IOException {
        if (!Files.isDirectory(directory) || PortClaim.read(directory).isPresent()) {
            return false;
        }
        try (FileChannel lock =
                FileChannel.open(directory.resolve(ClusterConfig.LOCK_FILE), StandardOpenOption.WRITE)) {
            return lock.tryLock() != null;
        } catch (NoSuchFileException neverLocked) {
            return true;
        } catch (OverlappingFileLockException inThisProcess) {
            return false;
        }
    }
}
