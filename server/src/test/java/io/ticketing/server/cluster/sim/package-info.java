/**
 * A seeded simulation of a cluster in virtual time, with real loops and replicas, a simplified log, and injected
 * faults.
 */
@NullMarked
package io.ticketing.server.cluster.sim;

import org.jspecify.annotations.NullMarked;
