/**
 * A seeded simulation of a cluster in virtual time, with the server's real request handling and lock state, a
 * simplified Raft log, and injected faults.
 */
@NullMarked
package io.ticketing.server.cluster.sim;

import org.jspecify.annotations.NullMarked;
