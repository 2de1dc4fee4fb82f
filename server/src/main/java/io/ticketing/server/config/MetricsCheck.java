package io.ticketing.server.config;

import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads where metrics and health are served. They tell nothing of keys, tokens, owners and clients, so an address that is
 * open to others needs no token; it has to be written out, since a port alone is one on loopback.
 */
final class MetricsCheck {
    private final Optional<Stated> statement;
    private final List<Listener> listeners;
    private final Optional<HostPort> observer;
    private final List<ConfigProblem> problems;

    MetricsCheck(
            Optional<Stated> statement,
            List<Listener> listeners,
            Optional<HostPort> observer,
            List<ConfigProblem> problems) {
        this.statement = statement;
        this.listeners = listeners;
        this.observer = observer;
        this.problems = problems;
    }

    /** The address; empty when there is to be none, and after a problem. */
    Optional<HostPort> check() {
        return statement.filter(stated -> !stated.isOff()).flatMap(this::read);
    }

    private Optional<HostPort> read(Stated stated) {
        try {
            HostPort address = parse(stated.value());
            if (isTaken(address)) {
                problems.add(stated.problem("The address " + address + " is another port's already; name one more."));
            }
            return Optional.of(address);
        } catch (IllegalArgumentException unreadable) {
            problems.add(stated.problem(unreadable.getMessage() + " Name a port, host:port, or off."));
            return Optional.empty();
        }
    }

    private static HostPort parse(String text) {
        HostPort address = HostPort.parse(text, 0);
        boolean namesPort = address.equals(HostPort.parse(text, 1));
        if (!namesPort) {
            throw new IllegalArgumentException("The address " + text + " has no port.");
        }
        return address;
    }

    private boolean isTaken(HostPort address) {
        return address.port() != 0
                && Stream.concat(listeners.stream().map(Listener::address), observer.stream())
                        .anyMatch(address::equals);
    }
}
