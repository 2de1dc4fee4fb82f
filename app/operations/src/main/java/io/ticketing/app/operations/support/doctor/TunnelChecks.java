package io.ticketing.app.operations.support.doctor;

import io.netty.channel.EventLoopGroup;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.net.EventLoops;
import io.ticketing.net.RoutedDialer;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Checks that a tunnel opens and leads to a server. It replaces {@link ReachabilityChecks}, because this machine must
 * neither resolve the server's name nor connect to it.
 */
final class TunnelChecks {
    private static final String TUNNEL = "tunnel";

    /** The problems which show that the tunnel itself works, although the server may be running. */
    private static final Set<String> BLOCKED = Set.of("socks.forbidden", "socks.slow");

    private final HostPort address;
    private final SharedTunnel tunnel;
    private final Duration timeout;
    private final DoctorResultBuilder results;

    TunnelChecks(HostPort address, DoctorRequest request, DoctorResultBuilder results) {
        this.address = address;
        this.tunnel = request.tunnel();
        this.timeout = request.timeout();
        this.results = results;
    }

    boolean isReached() throws InterruptedException {
        Optional<Problem> problem = tunnel.awaitClientRoute(List.of(address));
        if (problem.isEmpty()) {
            problem = connect();
        }
        if (problem.filter(TunnelChecks::isOfTunnel).isPresent()) {
            results.failed(TUNNEL, problem.get(), Optional.empty());
            return false;
        }
        results.passed(TUNNEL, tunnel.tunnel().description());
        results.skipped(ReachabilityChecks.NAME, AppProblem.of("doctor.name.tunnel"));
        problem.ifPresentOrElse(
                found -> results.failed(ReachabilityChecks.CONNECTION, found, Optional.empty()),
                () -> results.passed(ReachabilityChecks.CONNECTION, AppProblem.of("doctor.connection.tunnel")));
        return problem.isEmpty();
    }

    private static boolean isOfTunnel(Problem problem) {
        return !SharedTunnel.isServerDown(problem) && !BLOCKED.contains(problem.code());
    }

    private Optional<Problem> connect() throws InterruptedException {
        EventLoopGroup group = EventLoops.single("ticketing-doctor");
        try {
            Throwable failure = new RoutedDialer(tunnel.clientRoute())
                    .dial(group.next(), address, 0, timeout, new TlsProbe.CloseOnFailure())
                    .await()
                    .cause();
            return Optional.ofNullable(failure).map(Problem::from);
        } finally {
            var _ = group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        }
    }
}
