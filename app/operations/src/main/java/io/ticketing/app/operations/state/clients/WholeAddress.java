package io.ticketing.app.operations.state.clients;

import io.ticketing.observer.ClientAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An IP address that the user has typed in full. It means that host, and not also the addresses that begin like it.
 *
 * @param host the address as {@link ClientId#hostOf} gives it
 * @param port the port, or empty for all of the host's connections
 */
public record WholeAddress(String host, String port) {

    private static final Pattern FORM = Pattern.compile(
            "(?<name>[\\w.-]+@)?(?<ip>\\d{1,3}(?:\\.\\d{1,3}){3}|\\[[\\p{XDigit}.]*:[^\\]\\s]+])(?::(?<port>\\d*))?");

    /** Returns the address, or empty if the text is anything else, such as a part of one. */
    public static Optional<WholeAddress> of(String typed) {
        Matcher parts = FORM.matcher(typed.strip());
        return parts.matches()
                ? Optional.of(new WholeAddress(
                        Objects.toString(parts.group("name"), "") + parts.group("ip"),
                        Objects.toString(parts.group("port"), "")))
                : Optional.empty();
    }

    /** Returns whether a client's {@code host:port} is meant. Without a token name, clients of all names are. */
    public boolean includes(String address) {
        return isHost(ClientId.hostOf(address)) && (port.isEmpty() || address.endsWith(":" + port));
    }

    /** Returns whether a host is meant, whatever the port. */
    public boolean isHost(String other) {
        return host.equalsIgnoreCase(other) || host.equalsIgnoreCase(ClientAddress.withoutName(other));
    }
}
