/**
 * Starts and stops a Ticketing server: a single server or a cluster node, with any number of client ports and a
 * read-only observer port for monitoring.
 */
@NullMarked
package io.ticketing.server;

import org.jspecify.annotations.NullMarked;
