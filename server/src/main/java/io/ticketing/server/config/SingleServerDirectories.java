package io.ticketing.server.config;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds the data directory of a single server that names none. It takes the first of these, and refuses to choose between
 * two of them:
 *
 * <ol>
 * <li>the directory that was used on one of its ports;
 * <li>with {@code keep-locks}, the directory that was last used with that setting, on any port;
 * <li>{@code single}, if the server has {@code keep-locks} or a version before 0.7.0 has left that directory;
 * <li>{@code single-PORT}.
 * </ol>
 *
 * @param folder the program's folder in the user's state directory
 */
record SingleServerDirectories(Path folder) {
    private static final String SHARED = ClusterConfig.DIRECTORY_OF_SINGLE_SERVER;
    private static final Pattern NAME = Pattern.compile(SHARED + "(-\\d{1,5})?");

    private record Found(Path directory, Optional<PortClaim> claim) {}

    /**
     * Returns the server's directory, which may not exist yet.
     *
     * @throws IllegalArgumentException with a message for the user if it is unclear where the server's locks are
     */
    Path of(PortClaim server) throws IOException {
        List<Found> all = existing();
        Path shared = folder.resolve(SHARED);
        boolean isLeftOver = isWithoutServer(shared);
        List<Path> candidates = new ArrayList<>(where(all, found -> wasUsedOnAPortOf(server, found)));
        if (candidates.isEmpty() && !server.isPlain()) {
            candidates.addAll(where(
                    all,
                    found -> found.claim().filter(claim -> !claim.isPlain()).isPresent()));
        }
        if (isLeftOver && (candidates.isEmpty() || !server.isPlain())) {
            candidates.add(shared);
        }
        if (candidates.size() > 1) {
            throw new IllegalArgumentException("This server's locks may be in " + candidates.get(0) + " or in "
                    + candidates.get(1) + ". Name the one that it used last with --data-dir. If no client works under"
                    + " the locks of the other, you can instead delete that one.");
        }
        if (!candidates.isEmpty()) {
            return candidates.getFirst();
        }
        Path unused = server.isPlain() ? namedAfter(server.ports().getFirst()) : shared;
        Optional<PortClaim> other = PortClaim.read(unused);
        if (other.isPresent()) {
            throw new IllegalArgumentException(unused + " was last used by a server on the ports "
                    + other.get().ports() + ". If this server's locks are in it, name that directory with --data-dir."
                    + " Otherwise name a new directory.");
        }
        return unused;
    }

    private Path namedAfter(int port) {
        return folder.resolve(SHARED + "-" + port);
    }

    private List<Found> existing() throws IOException {
        List<Found> found = new ArrayList<>();
        if (!Files.isDirectory(folder)) {
            return found;
        }
        try (DirectoryStream<Path> all = Files.newDirectoryStream(
                folder, entry -> NAME.matcher(entry.getFileName().toString()).matches())) {
            for (Path directory : all) {
                found.add(new Found(directory, PortClaim.read(directory)));
            }
        }
        return found;
    }

    private static List<Path> where(List<Found> all, Predicate<Found> isChosen) {
        return all.stream().filter(isChosen).map(Found::directory).sorted().toList();
    }

    private boolean wasUsedOnAPortOf(PortClaim server, Found found) {
        return found.claim()
                .map(server::sharesAPortWith)
                .orElseGet(() -> server.ports().stream().map(this::namedAfter).anyMatch(found.directory()::equals));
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
        } catch (OverlappingFileLockException | AccessDeniedException ofAnother) {
            return false;
        }
    }
}
