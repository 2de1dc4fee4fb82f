package io.ticketing.app.operations.state;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.client.ConnectionState;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.shell.Shell;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Recognises a server that answers on its client port but on no observer port, and suggests a relay for it. */
public final class MissingObserverPort {
    /** The suggested ports stay clear of a server on the same machine, which has the default ports. */
    private static final int FIRST_RELAY_PORT = 6225;

    private MissingObserverPort() {}

    /**
     * Returns what the user can still do and how to see the keys. The result is empty if any observer port has ever
     * answered, because the server then has one.
     */
    public static Optional<Problem> adviceFor(ConsoleState state) {
        boolean isMissing = state.client() instanceof ConnectionState.Connected
                && state.nodes().all().stream()
                        .allMatch(node -> node.link() instanceof Link.Lost
                                && !node.facts().isWelcomed());
        return state.target().filter(_ -> isMissing).map(target -> advice(target.clients()));
    }

    private static Problem advice(List<HostPort> servers) {
        List<HostPort> relays = IntStream.range(0, servers.size())
                .mapToObj(index -> HostPort.DEFAULT.withPort(FIRST_RELAY_PORT + index))
                .toList();
        return AppProblem.of("observer.missing", listOf(relays), listOf(servers));
    }

    private static String listOf(List<HostPort> addresses) {
        return Shell.local().line(addresses.stream().map(HostPort::toString).collect(Collectors.joining(",")));
    }
}
