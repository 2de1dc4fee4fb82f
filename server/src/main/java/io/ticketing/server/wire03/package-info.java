/**
 * The server's side of wire 0.3: the handshake, and the conversion of requests to commands and of effects to replies.
 */
@NullMarked
package io.ticketing.server.wire03;

import org.jspecify.annotations.NullMarked;
