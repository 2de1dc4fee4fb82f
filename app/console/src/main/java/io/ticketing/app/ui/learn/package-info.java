/**
 * The Learn view, which plays lessons and scenarios on the stage and shows the rows of the specification as they fire.
 */
@NullMarked
package io.ticketing.app.ui.learn;

import org.jspecify.annotations.NullMarked;
