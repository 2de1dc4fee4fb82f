package io.ticketing.server.config;

import io.ticketing.file.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A note in a single server's data directory that says on which ports it was used. A server that names no directory
 * finds its own by this note. Immutable.
 *
 * @param ports the client ports, without port 0
 * @param earlierPorts the other ports with which the directory was used before
 * @param isPlain whether the server, or the last one to use the directory, has neither a named data directory nor {@code keep-locks}
 */
public record PortClaim(List<Integer> ports, List<Integer> earlierPorts, boolean isPlain) {
    private static final String FILE = "ports.txt";
    private static final Pattern TEXT =
            Pattern.compile("(plain|strict)((?: \\d{1,5})*+)(?: earlier)?((?: \\d{1,5})*+)");

    public PortClaim {
        ports = List.copyOf(ports);
        earlierPorts = List.copyOf(earlierPorts);
    }

    static PortClaim of(List<Listener> listeners, boolean isPlain) {
        return new PortClaim(
                listeners.stream()
                        .map(listener -> listener.address().port())
                        .filter(port -> port != 0)
                        .distinct()
                        .toList(),
                List.of(),
                isPlain);
    }

    /** Returns the directory's claim, or empty if it has none, a damaged one, or belongs to another user. */
    static Optional<PortClaim> read(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return Optional.empty();
        }
        try {
            Matcher text = TEXT.matcher(Files.readString(fileIn(directory), StandardCharsets.ISO_8859_1)
                    .strip());
            return text.matches() ? Optional.of(of(text)) : Optional.empty();
        } catch (NoSuchFileException | AccessDeniedException none) {
            return Optional.empty();
        }
    }

    private static PortClaim of(Matcher text) {
        return new PortClaim(
                portsIn(text.group(2)), portsIn(text.group(3)), text.group(1).equals("plain"));
    }

    private static List<Integer> portsIn(String text) {
        return Stream.of(text.split(" ", -1)).skip(1).map(Integer::valueOf).toList();
    }

    private static String textOf(List<Integer> ports) {
        return ports.stream().map(port -> " " + port).collect(Collectors.joining());
    }

    /** Returns this claim with the ports that the directory has had. A server on one of those may still need its locks. */
    public PortClaim addedTo(Path directory) throws IOException {
        List<Integer> earlier = read(directory).stream()
                .flatMap(before -> Stream.concat(before.ports.stream(), before.earlierPorts.stream()))
                .filter(port -> !ports.contains(port))
                .toList();
        return new PortClaim(ports, earlier, isPlain);
    }

    public static Path fileIn(Path directory) {
        return directory.resolve(FILE);
    }

    public WholeFile.Contents contents() {
        return WholeFile.Contents.of((isPlain ? "plain" : "strict") + textOf(ports)
                + (earlierPorts.isEmpty() ? "" : " earlier" + textOf(earlierPorts)) + "\n");
    }

    boolean sharesAPortWith(PortClaim other) {
        return !Collections.disjoint(ports, other.ports);
    }

    boolean hadAPortOf(PortClaim server) {
        return !Collections.disjoint(earlierPorts, server.ports);
    }
}
