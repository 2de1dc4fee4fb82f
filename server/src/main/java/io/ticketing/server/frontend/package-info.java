/**
 * The client ports. This package accepts connections, performs the handshake, turns requests into commands, writes
 * replies, and returns undeliverable grants to the lock table. Each wire's specifics are in a
 * {@link io.ticketing.server.frontend.ServerWire}.
 */
@NullMarked
package io.ticketing.server.frontend;

import org.jspecify.annotations.NullMarked;
