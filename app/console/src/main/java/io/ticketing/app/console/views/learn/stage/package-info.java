/** The panes that show the stage and the sequence diagram of a lesson or a puzzle. */
@NullMarked
package io.ticketing.app.console.views.learn.stage;

import org.jspecify.annotations.NullMarked;
