package io.ticketing.net;

import io.ticketing.protocol.HostPort;

/** Says where a TCP connection goes in order to reach a server. A {@link Route} returns it. */
public sealed interface Hop {
    /**
     * Connects to an address, which is the server's own or that of a port that is forwarded to the server.
     *
     * @param address the address to connect to; this machine resolves its name
     */
    record Direct(HostPort address) implements Hop {}

    /**
     * Connects through a SOCKS5 proxy that needs no password.
     *
     * @param proxy the address of the proxy
     * @param destination the address that the proxy connects to; the proxy resolves its name
     */
    record Socks(HostPort proxy, HostPort destination) implements Hop {}
}
