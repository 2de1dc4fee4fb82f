package io.ticketing.app.doctor;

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
    private static final String NAME = "name";
    private static final String CONNECTION = "connection";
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
            results.passed(NAME, found.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(", ")));
            return found;
        } catch (ExecutionException unknown) {
            results.failed(
                    NAME,
                    "The host name " + address.host() + " cannot be resolved.",
                    "Check its spelling and this machine's DNS settings.");
        } catch (TimeoutException silent) {
            results.failed(
                    NAME,
                    "The DNS lookup did not finish within " + timeout.toSeconds() + " s.",
                    "Check this machine's DNS settings, or use the server's IP address.");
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
                        "Nothing listens on " + withPort(found) + ".",
                        "Start the server there, or check the host and port. By default, a server listens only on"
                                + " loopback.");
            case PortProbe.Unreachable(String sentence) ->
                results.failed(CONNECTION, sentence, "Check the network and any firewalls between the two machines.");
        }
        return probe instanceof PortProbe.Open;
    }

    private String describe(PortProbe.Open open, List<InetAddress> found) {
        String made = String.format(Locale.ROOT, "connected in %.1f ms", open.nanos() / NANOS_PER_MILLI);
        InetAddress reached = open.address().getAddress();
        List<InetAddress> failed = found.subList(0, found.indexOf(reached));
        return failed.isEmpty()
                ? made
                : made + " to " + withPort(List.of(reached)) + ", after failing to connect to " + withPort(failed);
    }

    private String withPort(List<InetAddress> hosts) {
        return hosts.stream()
                .map(host -> new HostPort(host.getHostAddress(), address.port()).toString())
                .collect(Collectors.joining(" or "));
    }
}
