/** The Learn room: lessons and scenarios on the stage, and the rows of the specification as they fire. */
@NullMarked
package io.ticketing.app.ui.learn;

import org.jspecify.annotations.NullMarked;
