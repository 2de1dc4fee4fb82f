/** Listening ports, TLS, and error messages for addresses that cannot be bound. */
@NullMarked
package io.ticketing.server.net;

import org.jspecify.annotations.NullMarked;
