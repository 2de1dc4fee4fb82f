package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.client.ClientOptions;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks a server through its observer port: its version, its mode, its clock, and whether the observer port and the
 * client port belong to the same server.
 */
final class ObserverChecks {
    private static final String OBSERVER = "observer";
    private static final String CLOCK = "clock";
    private static final String PORTS = "ports";
    private static final long MAX_CLOCK_OFFSET_MILLIS = 2_000;
    private static final double NANOS_PER_MILLI = 1e6;

    private final DoctorRequest request;
    private final DoctorResultBuilder results;

    ObserverChecks(DoctorRequest request, DoctorResultBuilder results) {
        this.request = request;
        this.results = results;
    }

    /**
     * Runs the checks and returns the open connection, which the caller must close. Returns empty if the observer port
     * cannot be used.
     */
    Optional<ObserverProbe> run(HostPort client, Optional<String> named) throws InterruptedException {
        Optional<HostPort> address = addressOf(client, named);
        if (address.isEmpty()) {
            return Optional.empty();
        }
        Optional<Problem> noRoute = request.tunnel().awaitObserverRoute(List.of(address.get()));
        if (noRoute.isPresent()) {
            results.failed(OBSERVER, noRoute.get(), Optional.empty());
            return Optional.empty();
        }
        ObserverProbe probe = new ObserverProbe(address.get(), request.tunnel().observerRoute(), request);
        Optional<Problem> refusal = probe.refusal();
        if (refusal.isPresent()) {
            probe.close();
            recordRefusal(address.get(), named.isPresent(), refusal.get());
            return Optional.empty();
        }
        Welcome welcome = probe.receivedWelcome().orElseThrow();
        recordWelcome(address.get(), welcome);
        noteClock(probe.awaitRoundTrip());
        notePairing(new Endpoint(client, address.get()));
        if (welcome.getMode() == Mode.MODE_SINGLE && welcome.getKeepsLocks()) {
            probe.figures().ifPresent(figures -> GrantsCheck.check(figures, results));
        }
        return Optional.of(probe);
    }

    private Optional<HostPort> addressOf(HostPort client, Optional<String> named) {
        try {
            return Optional.of(
                    named.map(text -> AddressText.observer(text, client)).orElseGet(client::observerByConvention));
        } catch (IllegalArgumentException none) {
            results.failed(OBSERVER, Problem.from(none), AppProblem.of("doctor.observer.specify"));
            return Optional.empty();
        }
    }

    private void recordWelcome(HostPort address, Welcome welcome) {
        String version = KeyText.escaped(welcome.getServerVersion());
        results.passed(
                OBSERVER,
                welcome.getMode() == Mode.MODE_CLUSTER
                        ? AppProblem.of(
                                "doctor.observer.node", address, version, welcome.getSlot(), welcome.getNodesCount())
                        : AppProblem.of("doctor.observer.single", address, version));
    }

    /**
     * Records that the observer port could not be used. A closed port is only a warning unless the user named it,
     * because a server need not have an observer port or expose it to other machines.
     */
    private void recordRefusal(HostPort address, boolean isNamed, Problem refusal) {
        if (!isNamed && isClosed(address, refusal)) {
            results.warned(OBSERVER, refusal, AppProblem.of("doctor.observer.closed"));
        } else {
            results.failed(OBSERVER, refusal, Optional.empty());
        }
    }

    private boolean isClosed(HostPort address, Problem refusal) {
        return request.isTunnelled()
                ? SharedTunnel.isServerDown(refusal)
                : PortProbe.of(address, request.timeout()) instanceof PortProbe.Closed;
    }

    private void notePairing(Endpoint endpoint) throws InterruptedException {
        if (request.readOnly()) {
            results.skippedAsReadOnly(PORTS);
            return;
        }
        PortPairing pairing = new PortPairing(
                ProbeRequests.options(request, ClientOptions.to(endpoint.client())),
                node -> ObserverProbe.options(node, request),
                request.tunnel().tunnel(),
                request.timeout());
        switch (pairing.check(endpoint)) {
            case SAME -> results.passed(PORTS, AppProblem.of("doctor.ports.same"));
            case UNKNOWN -> results.skipped(PORTS, AppProblem.of("doctor.ports.unknown"));
            case DIFFERENT ->
                results.failed(
                        PORTS,
                        AppProblem.of("doctor.ports.different", endpoint.observer(), endpoint.client()),
                        AppProblem.of("doctor.ports.specify"));
        }
    }

    private void noteClock(Optional<Signal.RoundTrip> measured) {
        if (measured.isEmpty()) {
            results.failed(CLOCK, AppProblem.of("doctor.clock.silent"), AppProblem.of("doctor.clock.check"));
            return;
        }
        Signal.RoundTrip trip = measured.get();
        long offset = trip.wallOffsetMillis();
        Problem detail = AppProblem.of(
                "doctor.clock",
                String.format(Locale.ROOT, "%+d", offset),
                String.format(Locale.ROOT, "%.1f", trip.roundTripNanos() / NANOS_PER_MILLI));
        if (Math.abs(offset) > MAX_CLOCK_OFFSET_MILLIS) {
            results.warned(CLOCK, detail, AppProblem.of("doctor.clock.synchronize"));
        } else {
            results.passed(CLOCK, detail);
        }
    }
}
