/** Draws and narrates the stage and the sequence diagram of a lesson, without JavaFX. */
@NullMarked
package io.ticketing.app.learn.stage;

import org.jspecify.annotations.NullMarked;
