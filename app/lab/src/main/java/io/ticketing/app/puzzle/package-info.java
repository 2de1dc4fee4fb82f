/** Puzzles, in which the learner schedules two programs in the simulated world. See {@code docs/puzzles.md}. */
@NullMarked
package io.ticketing.app.puzzle;

import org.jspecify.annotations.NullMarked;
