/** Puzzles, in which the learner schedules two programs in the simulated world. See {@code docs/learn.md}. */
@NullMarked
package io.ticketing.app.learn.puzzles;

import org.jspecify.annotations.NullMarked;
