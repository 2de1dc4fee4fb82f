package io.ticketing.server.loop;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.auth.Credential;

/**
 * A client connection as it is shown to observers. Immutable.
 *
 * @param number the server's number for the connection; numbers start at 1 and are never reused
 * @param remote the client's address
 * @param wire the protocol version of the connection
 * @param credential the token of the handshake, with the name that it had then; only the name is shown
 */
public record ConnectionInfo(long number, HostPort remote, WireVersion wire, Credential credential) {}
