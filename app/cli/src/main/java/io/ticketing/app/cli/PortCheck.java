package io.ticketing.app.cli;

import io.ticketing.app.doctor.PortPairing;
import io.ticketing.app.state.Endpoint;
import io.ticketing.app.state.Target;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Keeps a command from printing one server's locks under another's name, where an observer port was given or saved. */
final class PortCheck {
    private PortCheck() {}

    /**
     * Why the target's observer ports must not be used; empty if they belong to its client ports, or if that cannot be told.
     *
     * @param mayAsk whether a harmless request may go to a server whose nodes have these client addresses
     * @param warnings told when a check is needed but may not be made
     */
    static Optional<Problem> mismatch(
            Target target,
            Supplier<PortPairing> pairings,
            Predicate<List<HostPort>> mayAsk,
            Consumer<String> warnings) {
        try {
            for (Endpoint endpoint : target.endpoints()) {
                if (!endpoint.isByConvention() && differs(endpoint, pairings.get(), mayAsk, warnings)) {
                    return Optional.of(PortPairing.difference(endpoint));
                }
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    private static boolean differs(
            Endpoint endpoint, PortPairing pairing, Predicate<List<HostPort>> mayAsk, Consumer<String> warnings)
            throws InterruptedException {
        Optional<Welcome> welcome = pairing.welcome(endpoint);
        if (welcome.isEmpty() || PortPairing.isNamedIn(welcome.get(), endpoint)) {
            return false;
        }
        if (!mayAsk.test(PortPairing.clientAddresses(welcome.get()))) {
            warnings.accept(PortPairing.doubt(endpoint).toString());
            return false;
        }
        return pairing.check(endpoint) == PortPairing.Verdict.DIFFERENT;
    }
}
