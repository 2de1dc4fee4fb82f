/** The simulated world of lessons and puzzles: clients, a network, resources and a lock service, in virtual time. */
@NullMarked
package io.ticketing.app.world;

import org.jspecify.annotations.NullMarked;
