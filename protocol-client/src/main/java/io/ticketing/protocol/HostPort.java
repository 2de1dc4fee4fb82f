package io.ticketing.protocol;

import io.ticketing.problem.InvalidValue;
import io.ticketing.problem.Problem;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A host name or address and a port. An IPv6 address is kept without brackets and written with them. The host keeps its
 * spelling, but two addresses that differ only in case are equal.
 *
 * @param host not blank
 * @param port 0..65535; 0 only where a free port is to be chosen
 */
public record HostPort(String host, int port) {
    /** The port of the client wire when none is named. Source: {@code docs/wire.md}. */
    public static final int DEFAULT_CLIENT_PORT = 5225;
    /** How far the observer port lies above the client port when none is named. */
    public static final int OBSERVER_PORT_OFFSET = 100;

    /** Where a server is when nothing is named. */
    public static final HostPort DEFAULT = new HostPort("127.0.0.1", DEFAULT_CLIENT_PORT);

    /**
     * Checks the port's range.
     *
     * @throws IllegalArgumentException if the host is blank or the port out of range
     */
    public HostPort {
        if (host.isBlank()) {
            throw new InvalidValue(Problem.of("address.host.missing"));
        }
        if (port < 0 || port > 65_535) {
            throw new InvalidValue(Problem.of("address.port.range", port));
        }
    }

    /**
     * Reads an address as {@link AddressText#read} does; a port alone is on loopback.
     *
     * @throws IllegalArgumentException with a sentence for people
     */
    public static HostPort parse(String text, int defaultPort) {
        return AddressText.read(text, DEFAULT.withPort(defaultPort));
    }

    /** Whether this is the address that a server names so, whatever the case. */
    public boolean isWrittenAs(String text) {
        return toString().equalsIgnoreCase(text);
    }

    /** This host with another port. */
    public HostPort withPort(int otherPort) {
        return new HostPort(host, otherPort);
    }

    /** Where the observer port is by convention: the client port + 100. */
    public HostPort observerByConvention() {
        return withPort(port + OBSERVER_PORT_OFFSET);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof HostPort address
                && port == address.port
                && lowerCaseHost().equals(address.lowerCaseHost());
    }

    @Override
    public int hashCode() {
        return 31 * lowerCaseHost().hashCode() + port;
    }

    private String lowerCaseHost() {
        return host.toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
    }
}
