package io.ticketing.app.cli.base;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.state.Judges;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.Judge;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.auth.MonitorToken;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a server writes to the standard input of its built-in monitor, at the start and after each change. No other process
 * can read the secrets there.
 *
 * @param certificates the digests of the certificates to trust; empty without TLS
 */
public record MonitorOrders(
        Judge identity,
        List<Endpoint> nodes,
        ObserverToken observerToken,
        MonitorToken token,
        Set<String> certificates,
        Optional<Path> names) {
    /** The hidden option that makes {@code ticketing monitor} read such orders. */
    public static final String OPTION = "--built-in";

    /** The exit code of a monitor that cannot reach the observer port of a working leader. */
    public static final ExitCode MISSES_LEADER = ExitCode.NO_CONNECTION;

    public void write(DataOutput out) throws IOException {
        out.writeUTF(identity.getId());
        out.writeUTF(identity.getNode());
        out.writeInt(nodes.size());
        for (Endpoint node : nodes) {
            out.writeUTF(node.client().toString());
            out.writeUTF(node.observer().toString());
        }
        out.writeUTF(new String(observerToken.bytes(), StandardCharsets.UTF_8));
        out.writeUTF(token.text());
        out.writeUTF(String.join(" ", certificates));
        out.writeUTF(names.map(Path::toString).orElse(""));
    }

    /** Blocks until the next orders arrive, and throws when the server has gone. */
    public static MonitorOrders read(DataInput in) throws IOException {
        String id = in.readUTF();
        Judge identity = Judges.builtIn(in.readUTF()).toBuilder().setId(id).build();
        List<Endpoint> nodes = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            nodes.add(new Endpoint(HostPort.parse(in.readUTF(), 0), HostPort.parse(in.readUTF(), 0)));
        }
        return new MonitorOrders(
                identity,
                nodes,
                ObserverToken.of(in.readUTF()),
                new MonitorToken(in.readUTF()),
                Stream.of(in.readUTF().split(" ", -1))
                        .filter(digest -> !digest.isEmpty())
                        .collect(Collectors.toUnmodifiableSet()),
                Optional.of(in.readUTF()).filter(file -> !file.isEmpty()).map(Path::of));
    }
}
