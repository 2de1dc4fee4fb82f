package io.ticketing.server.config;

import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import java.net.InetAddress;
import java.util.Optional;

/** Reads and judges an address to listen on. No name is looked up. */
final class BindAddress {
    private BindAddress() {}

    /** What the text leaves out is taken from {@code usual}. As a host, 0 is short for 0.0.0.0. */
    static HostPort read(String text, HostPort usual) {
        return AddressText.read(text.equals("0") ? "0.0.0.0" : text, usual);
    }

    /** No name but "localhost" is trusted. */
    static boolean isLoopback(HostPort address) {
        return literal(address).map(InetAddress::isLoopbackAddress).orElseGet(() -> address.host()
                .equalsIgnoreCase("localhost"));
    }

    static boolean isWildcard(HostPort address) {
        return literal(address).filter(InetAddress::isAnyLocalAddress).isPresent();
    }

    private static Optional<InetAddress> literal(HostPort address) {
        try {
            return Optional.of(InetAddress.ofLiteral(address.host()));
        } catch (IllegalArgumentException notALiteral) {
            return Optional.empty();
        }
    }
}
