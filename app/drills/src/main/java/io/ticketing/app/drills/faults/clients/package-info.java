/** Watches the clients of a user's application through a relay, and injects faults into single clients. */
@NullMarked
package io.ticketing.app.drills.faults.clients;

import org.jspecify.annotations.NullMarked;
