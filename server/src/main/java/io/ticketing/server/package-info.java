/**
 * Starts and stops a Ticketing server: a single server or a cluster node, with any number of listeners and a read-only
 * observer port.
 */
@NullMarked
package io.ticketing.server;

import org.jspecify.annotations.NullMarked;
