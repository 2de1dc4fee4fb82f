/** The Puzzles tab of the Learn view. */
@NullMarked
package io.ticketing.app.console.views.learn.puzzles;

import org.jspecify.annotations.NullMarked;
