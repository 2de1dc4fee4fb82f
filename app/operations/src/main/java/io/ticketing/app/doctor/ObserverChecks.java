package io.ticketing.app.doctor;

import io.ticketing.app.state.Endpoint;
import io.ticketing.client.ClientOptions;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.KeyText;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks a server through its observer (monitoring) port: its version, its mode, its clock, and whether the observer
 * port and the client port belong to the same server.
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
        ObserverProbe probe = new ObserverProbe(address.get(), request);
        Optional<String> refusal = probe.refusal();
        if (refusal.isPresent()) {
            probe.close();
            recordRefusal(address.get(), named.isPresent(), refusal.get());
            return Optional.empty();
        }
        recordWelcome(address.get(), probe.receivedWelcome().orElseThrow());
        noteClock(probe.awaitRoundTrip());
        notePairing(new Endpoint(client, address.get()));
        return Optional.of(probe);
    }

    private Optional<HostPort> addressOf(HostPort client, Optional<String> named) {
        try {
            return Optional.of(
                    named.map(text -> AddressText.observer(text, client)).orElseGet(client::observerByConvention));
        } catch (IllegalArgumentException none) {
            results.failed(OBSERVER, String.valueOf(none.getMessage()), "Specify the observer port with --observer.");
            return Optional.empty();
        }
    }

    private void recordWelcome(HostPort address, Welcome welcome) {
        results.passed(
                OBSERVER,
                address + ", server version " + KeyText.escaped(welcome.getServerVersion()) + ", "
                        + (welcome.getMode() == Mode.MODE_CLUSTER
                                ? "slot " + welcome.getSlot() + " of a cluster of " + welcome.getNodesCount()
                                : "single mode"));
    }

    /**
     * Records that the observer port could not be used. A closed port is only a warning unless the user named it,
     * because a server need not have an observer port or expose it to other machines.
     */
    private void recordRefusal(HostPort address, boolean isNamed, String sentence) {
        if (!isNamed && PortProbe.of(address, request.timeout()) instanceof PortProbe.Closed) {
            results.warned(
                    OBSERVER,
                    sentence,
                    "The console and the keys and watch commands need the observer port. If it has another address,"
                            + " specify it with --observer. By default it listens only on loopback, and older servers"
                            + " have no observer port.");
        } else {
            results.failed(OBSERVER, sentence, "");
        }
    }

    private void notePairing(Endpoint endpoint) throws InterruptedException {
        PortPairing pairing = new PortPairing(
                ProbeRequests.options(request, ClientOptions.to(endpoint.client())),
                node -> ObserverProbe.options(node, request),
                request.timeout());
        switch (pairing.check(endpoint)) {
            case SAME -> results.passed(PORTS, "both ports belong to the same server or cluster");
            case UNKNOWN -> results.skipped(PORTS, "could not check whether both ports belong to the same server");
            case DIFFERENT ->
                results.failed(
                        PORTS,
                        "The observer port " + endpoint.observer() + " belongs to another server than the client port "
                                + endpoint.client() + ".",
                        "Specify this server's observer port with --observer.");
        }
    }

    private void noteClock(Optional<Signal.RoundTrip> measured) {
        if (measured.isEmpty()) {
            results.failed(
                    CLOCK, "The server did not answer pings in time.", "Check whether the server is overloaded.");
            return;
        }
        Signal.RoundTrip trip = measured.get();
        long offset = trip.wallOffsetMillis();
        String detail = String.format(
                Locale.ROOT,
                "%+d ms relative to this machine's clock, round trip %.1f ms",
                offset,
                trip.roundTripNanos() / NANOS_PER_MILLI);
        if (Math.abs(offset) > MAX_CLOCK_OFFSET_MILLIS) {
            results.warned(
                    CLOCK,
                    detail,
                    "Synchronize both clocks with NTP. Leases do not depend on the clock, but certificates and log"
                            + " timestamps do.");
        } else {
            results.passed(CLOCK, detail);
        }
    }
}
