/** Fault plans: YAML files that list the faults of a drill, and the player that injects them in order. */
@NullMarked
package io.ticketing.app.drills.plans;

import org.jspecify.annotations.NullMarked;
