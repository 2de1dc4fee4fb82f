/**
 * The single-threaded loop that handles lock requests in all server modes: connections, reply routing and listeners for
 * lock events.
 */
@NullMarked
package io.ticketing.server.loop;

import org.jspecify.annotations.NullMarked;
