package io.ticketing.app.cli.base;

import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options that choose a tunnel, as a picocli mixin. It keeps the command's tunnel open until the command ends. */
public final class TunnelOption extends CommandPart {
    private static final List<String> KINDS = List.of("--ssh", "--tunnel-command", "--socks");
    private static final List<String> SSH_DETAILS = List.of("--ssh-jump", "--ssh-each-node");

    @Option(
            names = "--ssh",
            paramLabel = "[USER@]HOST[:PORT]",
            description = "Connect through this host with the system's ssh. Give the server's addresses as that host"
                    + " sees them.")
    private @Nullable String ssh;

    @Option(
            names = "--ssh-jump",
            paramLabel = "HOST[,...]",
            description = "The jump hosts on the way to the host in --ssh, nearest first.")
    private String jumps = "";

    @Option(
            names = "--ssh-each-node",
            description = "With --ssh, also log in to each node, to reach an observer port on the node's loopback.")
    private boolean logsInToNodes;

    @Option(
            names = "--tunnel-command",
            paramLabel = "TEMPLATE",
            description = "Run this command for each address, to forward the port {local} on this machine to {port}"
                    + " on {host}. {name} is the host up to its first dot. No shell is used.")
    private @Nullable String command;

    @Option(
            names = "--socks",
            paramLabel = "HOST:PORT",
            description = "Connect through this SOCKS5 proxy, which also resolves the server's name.")
    private @Nullable String socks;

    private @Nullable SharedTunnel opened;

    @FunctionalInterface
    private interface Opening {
        Optional<Problem> await() throws InterruptedException;
    }

    /** Returns the name of one of these options that is on the command line. */
    public Optional<String> anyGiven() {
        return Stream.concat(KINDS.stream(), SSH_DETAILS.stream())
                .filter(this::isGiven)
                .findFirst();
    }

    /** Returns the tunnel that the options describe, or throws a usage error. */
    public Tunnel tunnel() {
        List<String> kinds = KINDS.stream().filter(this::isGiven).toList();
        if (kinds.size() > 1) {
            throw usageError("Give " + kinds.get(0) + " or " + kinds.get(1) + ", not both.");
        }
        String destination = ssh;
        if (destination != null) {
            return parsed("--ssh", () -> Tunnel.Ssh.parse(destination, jumps, logsInToNodes));
        }
        SSH_DETAILS.stream().filter(this::isGiven).findFirst().ifPresent(option -> {
            throw usageError(option + " needs --ssh.");
        });
        String template = command;
        if (template != null) {
            return parsed("--tunnel-command", () -> new Tunnel.Command(template));
        }
        String proxy = socks;
        return proxy == null ? Tunnel.NONE : parsed("--socks", () -> Tunnel.Socks.parse(proxy));
    }

    private Tunnel parsed(String option, Supplier<Tunnel> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException bad) {
            throw usageError(option + ": " + bad.getMessage());
        }
    }

    /**
     * Returns the command's tunnel, which asks its questions at the terminal. The caller does not close it.
     *
     * @param tunnel the tunnel of these options or of a saved server, and the same in every call
     */
    public SharedTunnel open(Tunnel tunnel) {
        if (opened == null) {
            opened = SharedTunnel.open(tunnel, new TerminalPrompts(this::warn, this::printInstruction));
        }
        return opened;
    }

    private void printInstruction(String line) {
        spec.commandLine().getErr().println("ticketing: tunnel: " + line);
        spec.commandLine().getErr().flush();
    }

    /** Opens the tunnel and waits until it leads to a client port, so that a login uses up no timeout. */
    public SharedTunnel openToClients(Tunnel tunnel, List<HostPort> addresses) {
        SharedTunnel share = open(tunnel);
        require(() -> share.awaitClientRoute(addresses));
        return share;
    }

    /** Opens the tunnel and waits until it leads to an observer port, so that a login uses up no timeout. */
    public void openToObservers(Tunnel tunnel, List<HostPort> addresses) {
        require(() -> open(tunnel).awaitObserverRoute(addresses));
    }

    private static void require(Opening opening) {
        try {
            opening.await().ifPresent(problem -> {
                throw new Unreachable(problem.toString());
            });
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** Closes the tunnel of a command, in whichever of its mixins these options are. */
    public static void closeTunnelOf(CommandSpec command) {
        if (command.userObject() instanceof TunnelOption option && option.opened != null) {
            option.opened.close();
        }
        command.mixins().values().forEach(TunnelOption::closeTunnelOf);
    }
}
