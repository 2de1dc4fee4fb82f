/** Drills that run the user's application through faults, and their reports. See {@code docs/application-drills.md}. */
@NullMarked
package io.ticketing.app.drills.application;

import org.jspecify.annotations.NullMarked;
