package io.ticketing.app.doctor;

import io.ticketing.protocol.HostPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** The way to a server, below all that is spoken on it: its name, and a connection. */
final class ReachabilityChecks {
    private static final String NAME = "name";
    private static final String CONNECTION = "connection";
    private static final int TRIED_ADDRESSES = 4;
    private static final double NANOS_PER_MILLI = 1e6;

    private final HostPort address;
    private final Duration patience;
    private final DiagnosisBuilder diagnosis;

    ReachabilityChecks(HostPort address, Duration patience, DiagnosisBuilder diagnosis) {
        this.address = address;
        this.patience = patience;
        this.diagnosis = diagnosis;
    }

    /** Whether a connection comes about, to the address that clients take. */
    boolean isReached() throws InterruptedException {
        List<InetAddress> found = resolve();
        return !found.isEmpty() && connect(found);
    }

    /** The system's look-up knows no time limit of its own. */
    private List<InetAddress> resolve() throws InterruptedException {
        FutureTask<InetAddress[]> lookUp = new FutureTask<>(() -> InetAddress.getAllByName(address.host()));
        Thread.ofVirtual().start(lookUp);
        try {
            List<InetAddress> found = List.of(lookUp.get(patience.toMillis(), TimeUnit.MILLISECONDS));
            diagnosis.passed(
                    NAME, found.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(", ")));
            return found;
        } catch (ExecutionException unknown) {
            diagnosis.failed(NAME, address.host() + " is not known.", "Check its spelling, and this machine's DNS.");
        } catch (TimeoutException silent) {
            diagnosis.failed(
                    NAME,
                    "The name service did not answer within " + patience.toSeconds() + " s.",
                    "Check this machine's DNS, or name the server by its address.");
        }
        return List.of();
    }

    private boolean connect(List<InetAddress> found) {
        PortProbe first = probe(found.getFirst());
        switch (first) {
            case PortProbe.Open(long nanos) ->
                diagnosis.passed(CONNECTION, String.format(Locale.ROOT, "made in %.1f ms", nanos / NANOS_PER_MILLI));
            case PortProbe.Closed _ ->
                failed(
                        found,
                        "Nothing listens on " + new HostPort(found.getFirst().getHostAddress(), address.port()) + ".",
                        "Start the server there, or check host and port: a server that is not told otherwise listens on"
                                + " loopback only.");
            case PortProbe.Unreachable(String sentence) ->
                failed(found, sentence, "Check the network between the machines and its firewalls.");
        }
        return first instanceof PortProbe.Open;
    }

    private void failed(List<InetAddress> found, String problem, String advice) {
        found.stream()
                .skip(1)
                .limit(TRIED_ADDRESSES - 1)
                .filter(other -> probe(other) instanceof PortProbe.Open)
                .findFirst()
                .ifPresentOrElse(
                        other -> diagnosis.failed(
                                CONNECTION,
                                problem,
                                "Clients take the first address of a name; " + other.getHostAddress()
                                        + " answers: name that one, or let the server listen on both."),
                        () -> diagnosis.failed(CONNECTION, problem, advice));
    }

    private PortProbe probe(InetAddress host) {
        return PortProbe.of(new InetSocketAddress(host, address.port()), patience);
    }
}
