/** What a lesson or a puzzle shows, as immutable values: who takes part, what each one knows, and the messages. */
@NullMarked
package io.ticketing.app.learn.simulation.scene;

import org.jspecify.annotations.NullMarked;
