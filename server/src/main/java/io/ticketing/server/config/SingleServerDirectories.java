package io.ticketing.server.config;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds the data directory of a single server that names none. These directories may have its locks:
 *
 * <ul>
 * <li>one that was last used on one of its ports;
 * <li>if the server has {@code keep-locks}, those that were last used with that setting or name no ports, because it may
 *     have moved. They do not count if one of them was last used on its port;
 * <li>{@code single}, if it names no ports, as versions before 0.7.0 left it.
 * </ul>
 *
 * <p>A wrong choice gives held keys to second clients. So the server does not start if there are two of them. Nor does
 * it start afresh if a directory was once used on its port, but last on other ports.
 *
 * @param folder the program's folder in the user's state directory
 */
record SingleServerDirectories(Path folder) {
    private static final String SHARED = ClusterConfig.DIRECTORY_OF_SINGLE_SERVER;
    private static final Pattern NAME = Pattern.compile(SHARED + "(-\\d{1,5})?");

    /** A directory, or a link that leads nowhere. The claim is empty if it is missing or cannot be read. */
    private record Found(Path directory, Optional<PortClaim> claim) {}

    /**
     * Returns the server's directory, which may not exist yet.
     *
     * @throws IllegalArgumentException with a message for the user if it is unclear where the server's locks are
     */
    Path of(PortClaim server) throws IOException {
        List<Found> all = existing();
        Path shared = folder.resolve(SHARED);
        SortedSet<Path> candidates = new TreeSet<>(where(all, found -> wasLastUsedOnAPortOf(server, found)));
        boolean isKnownByPort = !candidates.isEmpty();
        List<Path> strict =
                where(all, found -> found.claim().filter(PortClaim::isPlain).isEmpty());
        if (!server.isPlain() && Collections.disjoint(candidates, strict)) {
            candidates.addAll(strict);
        }
        candidates.addAll(where(
                all, found -> found.directory().equals(shared) && found.claim().isEmpty()));
        if (candidates.size() > 1) {
            throw new IllegalArgumentException("This server's locks may be in " + candidates.first() + " or in "
                    + candidates.last() + ". Name the one that it used last with --data-dir. If no client works under"
                    + " the locks of the other, you can instead delete that one.");
        }
        if (isKnownByPort) {
            return candidates.first();
        }
        Path fresh = server.isPlain() ? namedAfter(server.ports().getFirst()) : shared;
        Path chosen = candidates.isEmpty() ? fresh : candidates.first();
        for (Found other : all) {
            if (!candidates.contains(other.directory())) {
                other.claim()
                        .filter(claim -> other.directory().equals(chosen) || claim.hadAPortOf(server))
                        .ifPresent(claim -> refuse(server, other.directory(), claim));
            }
        }
        return chosen;
    }

    private void refuse(PortClaim server, Path directory, PortClaim other) {
        String wayOut = server.ports().stream()
                .map(this::namedAfter)
                .filter(own -> Files.notExists(own, LinkOption.NOFOLLOW_LINKS))
                .findFirst()
                .map(own -> "create the empty directory " + own + " for it, readable only by its user.")
                .orElse("name a new directory.");
        throw new IllegalArgumentException(directory + " may have this server's locks, but was last used on the ports "
                + other.ports() + ". If this is the same server, name that directory with --data-dir."
                + " If it is another one, " + wayOut);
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
        return all.stream().filter(isChosen).map(Found::directory).toList();
    }

    private boolean wasLastUsedOnAPortOf(PortClaim server, Found found) {
        return found.claim()
                .map(server::sharesAPortWith)
                .orElseGet(() -> server.ports().stream().map(this::namedAfter).anyMatch(found.directory()::equals));
    }
}
