/** Scenarios: readable files that play requests on a lock table of their own, and say what must come of each. */
@NullMarked
package io.ticketing.app.scenario;

import org.jspecify.annotations.NullMarked;
