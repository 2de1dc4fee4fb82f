/** Runs a drill: it applies a load, injects a fault and measures what the clients saw. */
@NullMarked
package io.ticketing.app.drills.run;

import org.jspecify.annotations.NullMarked;
