/**
 * The framing, the codecs and the handshake of wire protocol 0.4, for clients and servers. This package is internal.
 * See {@code docs/wire.md}.
 */
@NullMarked
package io.ticketing.wire.v04;

import org.jspecify.annotations.NullMarked;
