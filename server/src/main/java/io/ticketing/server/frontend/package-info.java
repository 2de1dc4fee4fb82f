/**
 * The client ports. This package accepts connections, performs the handshake, turns requests into commands, writes
 * replies, and gives undeliverable grants back to the lock table. The specifics of each wire protocol version are in a
 * {@link io.ticketing.server.frontend.ServerWire}.
 */
@NullMarked
package io.ticketing.server.frontend;

import org.jspecify.annotations.NullMarked;
