/** A cluster for lessons: the server's real leader and replica code on a small model of Raft, in virtual time. */
@NullMarked
package io.ticketing.app.learn.simulation.cluster;

import org.jspecify.annotations.NullMarked;
