package io.ticketing.app.settings;

import io.ticketing.app.state.Target;
import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Where the names of one server come from.
 *
 * @param client its client addresses, with commas between
 * @param observer its observer addresses, by which a recording knows it
 * @param file of its table; empty while it has none
 * @param reverseLookup whether a name server may be asked for the names of its clients
 */
public record NameSource(String client, String observer, String file, boolean reverseLookup) {
    /** What a file leaves out is empty. */
    public NameSource {
        client = Objects.requireNonNullElse(client, "");
        observer = Objects.requireNonNullElse(observer, "");
        file = Objects.requireNonNullElse(file, "");
    }

    /** One node is enough to know a cluster by. */
    boolean isOf(Target target) {
        return hasAny(client, target.clients()) || hasAny(observer, target.observers());
    }

    private static boolean hasAny(String written, List<HostPort> addresses) {
        return Stream.of(written.split(","))
                .anyMatch(one -> addresses.stream().map(HostPort::toString).anyMatch(one.strip()::equalsIgnoreCase));
    }

    /** With the table in this file. */
    public NameSource with(Path next) {
        return new NameSource(client, observer, next.toAbsolutePath().toString(), reverseLookup);
    }

    /** With reverse lookup allowed or not. */
    public NameSource withLookup(boolean isAllowed) {
        return new NameSource(client, observer, file, isAllowed);
    }
}
