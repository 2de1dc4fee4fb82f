/** The stage and the sequence diagram, which show a lesson or a puzzle on a projector, and their description in words. */
@NullMarked
package io.ticketing.app.ui.stage;

import org.jspecify.annotations.NullMarked;
