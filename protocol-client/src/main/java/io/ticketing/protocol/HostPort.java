package io.ticketing.protocol;

import io.ticketing.problem.InvalidValue;
import io.ticketing.problem.Problem;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A host name or IP address with a port. An IPv6 address is stored without brackets and printed with them. The host
 * keeps its spelling, but two addresses that differ only in case are equal.
 *
 * @param host the name or address, which must not be blank
 * @param port the port from 0 to 65,535; 0 is only for listeners, where it selects a free port
 */
public record HostPort(String host, int port) {
    /** The default port for clients. See {@code docs/wire.md}. */
    public static final int DEFAULT_CLIENT_PORT = 5225;
    /** By default, a server's observer port is its client port plus this offset. */
    public static final int OBSERVER_PORT_OFFSET = 100;

    /** The default address of a server. */
    public static final HostPort DEFAULT = new HostPort("127.0.0.1", DEFAULT_CLIENT_PORT);

    /**
     * Validates the host and the port.
     *
     * @throws IllegalArgumentException if the host is blank or the port is out of range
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
     * Parses an address like {@link AddressText#read}. A port alone means that port on loopback.
     *
     * @throws IllegalArgumentException with a message for the user, if the text is not an address
     */
    public static HostPort parse(String text, int defaultPort) {
        return AddressText.read(text, DEFAULT.withPort(defaultPort));
    }

    /**
     * Returns whether the text equals {@link #toString}, ignoring case. Use it to match an address that a server has
     * sent.
     */
    public boolean isWrittenAs(String text) {
        return toString().equalsIgnoreCase(text);
    }

    /** Returns the same host with another port. */
    public HostPort withPort(int otherPort) {
        return new HostPort(host, otherPort);
    }

    /** Returns the default address of the observer port for this client address: the same host, and the port + 100. */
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
