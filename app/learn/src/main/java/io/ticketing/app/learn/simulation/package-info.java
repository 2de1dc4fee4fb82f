/** The simulated world of lessons and puzzles: clients, a network, resources and a lock service, in virtual time. */
@NullMarked
package io.ticketing.app.learn.simulation;

import org.jspecify.annotations.NullMarked;
