package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.net.Hop;
import io.ticketing.problem.InvalidValue;
import io.ticketing.protocol.HostPort;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The routes of an SSH tunnel: one login to the SSH host, and optionally one to each node. It is thread-safe. */
final class SshRoutes {
    private static final Duration REASON_TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_PROBES = 256;

    private record Probe(TunnelProcess login, HostPort address) {}

    private final Tunnel.Ssh tunnel;
    private final TunnelOptions options;
    private final Supervisors supervisors;
    private final SshVersion version;
    private final Answers answers;
    private final Map<Probe, CompletableFuture<Hop>> probes = new HashMap<>();

    SshRoutes(Tunnel.Ssh tunnel, TunnelPrompts prompts, TunnelOptions options, Supervisors supervisors) {
        this.tunnel = tunnel;
        this.options = options;
        this.supervisors = supervisors;
        version = new SshVersion(options.ssh());
        answers = new Answers(prompts, version::isRecent);
    }

    CompletionStage<Hop> toClientPort(HostPort address) {
        try {
            SafeHost.check(address.host());
        } catch (InvalidValue unsafe) {
            return CompletableFuture.failedFuture(TunnelFailure.permanent(unsafe.problem()));
        }
        return logIn(tunnel).thenCompose(login -> probed(login, tunnel.destination(), address));
    }

    CompletionStage<Hop> toObserverPort(HostPort address) {
        if (!tunnel.logsInToNodes() || TunnelIdentity.isLoopback(address)) {
            return toClientPort(address);
        }
        HostPort onLoopback = new HostPort("localhost", address.port());
        if (address.host().equalsIgnoreCase(tunnel.destination().host())) {
            return toClientPort(onLoopback);
        }
        Tunnel.Ssh toNode;
        try {
            toNode = pathTo(address.host());
        } catch (InvalidValue unsafe) {
            return CompletableFuture.failedFuture(TunnelFailure.permanent(unsafe.problem()));
        }
        // The SSH host comes first, so that a wrong password is tried there once and not again for each node.
        return logIn(tunnel)
                .thenCompose(_ -> logIn(toNode))
                .thenCompose(login -> probed(login, toNode.destination(), onLoopback));
    }

    private Tunnel.Ssh pathTo(String node) {
        SshHost host = new SshHost(tunnel.destination().user(), node, OptionalInt.empty());
        List<SshHost> jumps = Stream.concat(tunnel.jumps().stream(), Stream.of(tunnel.destination()))
                .toList();
        return new Tunnel.Ssh(host, jumps, false);
    }

    private CompletionStage<TunnelProcess> logIn(Tunnel.Ssh path) {
        return supervisors.listening(path, () -> new SshLogin(path, options, version, answers));
    }

    /**
     * Tries an address through a login until that has worked once. The proxy of {@code ssh} hangs up without a reason,
     * so only its log tells a port that is closed from forwarding that is prohibited.
     */
    private synchronized CompletionStage<Hop> probed(TunnelProcess login, SshHost host, HostPort address) {
        probes.values().removeIf(CompletableFuture::isCompletedExceptionally);
        if (probes.size() >= MAX_PROBES) {
            probes.clear();
        }
        return probes.computeIfAbsent(new Probe(login, address), probe -> {
            CompletableFuture<Hop> hop = new CompletableFuture<>();
            Thread.ofPlatform().daemon().name("tunnel-probe").start(() -> run(probe, host, hop));
            return hop;
        });
    }

    private static void run(Probe probe, SshHost host, CompletableFuture<Hop> hop) {
        ProgramOutput output = probe.login().output();
        long position = output.position();
        if (!probe.login().port().refusesToReach(probe.address())) {
            hop.complete(new Hop.Socks(probe.login().port().address(), probe.address()));
            return;
        }
        try {
            List<String> lines = output.await(position, SshMessages::reportsForwarding, REASON_TIMEOUT);
            hop.completeExceptionally(
                    TunnelFailure.temporary(SshMessages.explainForwarding(host, probe.address(), lines)));
        } catch (InterruptedException stopped) {
            hop.completeExceptionally(Supervisor.closed());
        }
    }
}
