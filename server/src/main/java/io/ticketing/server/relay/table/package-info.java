/**
 * The lock table that a relay derives from the requests and replies that pass through it, and the observer ports that
 * serve this table. See "What is exact and what is estimated" in {@code docs/relay.md}.
 *
 * <p>{@link io.ticketing.server.relay.table.RelayTable} listens to the relay, and
 * {@link io.ticketing.server.relay.table.RelayObserverPorts} serves it with the server's own observer code.
 */
@NullMarked
package io.ticketing.server.relay.table;

import org.jspecify.annotations.NullMarked;
