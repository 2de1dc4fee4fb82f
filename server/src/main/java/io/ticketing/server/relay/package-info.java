/**
 * A relay that passes client connections one to one to a server, and reports the requests and replies of both wires.
 * See {@code docs/relay.md}.
 */
@NullMarked
package io.ticketing.server.relay;

import org.jspecify.annotations.NullMarked;
