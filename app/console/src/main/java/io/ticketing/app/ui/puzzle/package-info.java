/** The Puzzles tab of the Learn view. */
@NullMarked
package io.ticketing.app.ui.puzzle;

import org.jspecify.annotations.NullMarked;
