package io.ticketing.app.operations.settings;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Where the console gets service and host names for the keys and clients of one server.
 *
 * @param client the server's {@linkplain Target#id identity}: its comma-separated client addresses and its tunnel
 * @param observer the server's observer addresses, which identify it in a recording
 * @param file the path of the file that maps key prefixes and addresses to services, or empty if there is none
 * @param reverseLookup whether reverse DNS lookups of the server's clients are allowed
 */
public record NameSource(String client, String observer, String file, boolean reverseLookup) {
    /** Treats the values that are missing in the file as empty. */
    public NameSource {
        client = Objects.requireNonNullElse(client, "");
        observer = Objects.requireNonNullElse(observer, "");
        file = Objects.requireNonNullElse(file, "");
    }

    /**
     * Returns whether these name settings belong to the given server or cluster. One matching node is enough to
     * identify a cluster.
     */
    boolean isOf(Target target) {
        int via = client.indexOf(TunnelIdentity.VIA);
        String addresses = via < 0 ? client : client.substring(0, via);
        if (TunnelIdentity.qualify(addresses, target.tunnel()).equals(client)) {
            return hasAny(addresses, target.clients()) || hasAny(observer, target.observers());
        }
        // A recording has only observer addresses and names no tunnel, so a loopback address says nothing.
        boolean isRecording = target.clients().equals(target.observers());
        return isRecording
                && target.observers().stream().noneMatch(TunnelIdentity::isLoopback)
                && hasAny(observer, target.observers());
    }

    private static boolean hasAny(String written, List<HostPort> addresses) {
        return Stream.of(written.split(","))
                .anyMatch(one -> addresses.stream().map(HostPort::toString).anyMatch(one.strip()::equalsIgnoreCase));
    }

    /** Returns a copy that reads service names from this file. */
    public NameSource with(Path next) {
        return new NameSource(client, observer, next.toAbsolutePath().toString(), reverseLookup);
    }

    public NameSource withLookup(boolean isAllowed) {
        return new NameSource(client, observer, file, isAllowed);
    }

    /** Returns the name of the file with the user's personal declarations. The hash tells clusters and tunnels apart. */
    String personalFileName() {
        String firstNode = client.split("[, ]", 2)[0].replaceAll("[^\\w.-]", "_");
        return firstNode + "-" + Integer.toHexString(client.hashCode()) + "-personal.yaml";
    }
}
