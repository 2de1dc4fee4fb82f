package io.ticketing.app.cli.base.connection;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.support.doctor.PortPairing;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Checks that an explicit or saved observer port belongs to the same server as the client port, so that a command does
 * not print one server's locks under another's name.
 */
final class PortCheck {
    private PortCheck() {}

    /**
     * Returns an error message if an observer port belongs to another server than the client port. The result is empty
     * if the ports match or cannot be checked.
     *
     * @param mayAsk decides whether a harmless request may be sent to the server with these client addresses
     * @param warnings receives a message if a check is needed but not allowed
     */
    static Optional<Problem> mismatch(
            Target target,
            Supplier<PortPairing> pairings,
            Predicate<List<HostPort>> mayAsk,
            Consumer<String> warnings) {
        try {
            for (Endpoint endpoint : target.endpoints()) {
                if (!endpoint.hasDefaultObserverPort() && differs(endpoint, pairings.get(), mayAsk, warnings)) {
                    return Optional.of(PortPairing.mismatchProblem(endpoint));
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
            warnings.accept(PortPairing.uncheckedProblem(endpoint).toString());
            return false;
        }
        return pairing.check(endpoint) == PortPairing.Verdict.DIFFERENT;
    }
}
