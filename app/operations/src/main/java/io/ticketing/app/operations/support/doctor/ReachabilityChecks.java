package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** Checks the network path to a server: that its name resolves and that a TCP connection can be opened. */
final class ReachabilityChecks {
    static final String NAME = "name";
    static final String CONNECTION = "connection";
    private static final double NANOS_PER_MILLI = 1e6;

    private final HostPort address;
    private final Duration timeout;
    private final DoctorResultBuilder results;

    ReachabilityChecks(HostPort address, Duration timeout, DoctorResultBuilder results) {
        this.address = address;
        this.timeout = timeout;
        this.results = results;
    }

    /** Returns whether any of the host's addresses accepts a connection. Clients also try all addresses. */
    boolean isReached() throws InterruptedException {
        List<InetAddress> found = resolve();
        return !found.isEmpty() && connect(found);
    }

    /** Resolves the host on a separate thread, because the system's resolver call has no timeout parameter. */
    private List<InetAddress> resolve() throws InterruptedException {
        FutureTask<InetAddress[]> lookUp = new FutureTask<>(() -> InetAddress.getAllByName(address.host()));
        Thread.ofVirtual().start(lookUp);
        try {
            List<InetAddress> found = List.of(lookUp.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
            results.passed(
                    NAME,
                    Problem.verbatim(
                            found.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(", "))));
            return found;
        } catch (ExecutionException unknown) {
            results.failed(
                    NAME, AppProblem.of("doctor.name.unknown", address.host()), AppProblem.of("doctor.name.check"));
        } catch (TimeoutException silent) {
            results.failed(
                    NAME, AppProblem.of("doctor.name.slow", timeout.toSeconds()), AppProblem.of("doctor.name.dns"));
        }
        return List.of();
    }

    private boolean connect(List<InetAddress> found) {
        PortProbe probe = PortProbe.of(found, address.port(), timeout);
        switch (probe) {
            case PortProbe.Open open -> results.passed(CONNECTION, describe(open, found));
            case PortProbe.Closed _ ->
                results.failed(
                        CONNECTION,
                        AppProblem.of("doctor.connection.closed", withPort(found)),
                        AppProblem.of("doctor.connection.start"));
            case PortProbe.Unreachable(Problem problem) ->
                results.failed(CONNECTION, problem, AppProblem.of("doctor.connection.network"));
        }
        return probe instanceof PortProbe.Open;
    }

    private Problem describe(PortProbe.Open open, List<InetAddress> found) {
        String millis = String.format(Locale.ROOT, "%.1f", open.nanos() / NANOS_PER_MILLI);
        InetAddress reached = open.address().getAddress();
        List<InetAddress> failed = found.subList(0, found.indexOf(reached));
        return failed.isEmpty()
                ? AppProblem.of("doctor.connection", millis)
                : AppProblem.of("doctor.connection.second", millis, withPort(List.of(reached)), withPort(failed));
    }

    private Problem withPort(List<InetAddress> hosts) {
        return hosts.stream()
                .map(host -> Problem.verbatim(new HostPort(host.getHostAddress(), address.port()).toString()))
                .reduce((first, second) -> AppProblem.of("doctor.or", first, second))
                .orElseThrow();
    }
}
