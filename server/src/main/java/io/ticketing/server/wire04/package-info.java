/**
 * The server's side of wire protocol 0.4: the handshake, and the conversion of requests to lock table commands and of
 * their outcomes to replies.
 */
@NullMarked
package io.ticketing.server.wire04;

import org.jspecify.annotations.NullMarked;
