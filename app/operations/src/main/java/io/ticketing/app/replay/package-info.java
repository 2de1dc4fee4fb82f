/**
 * Replays a recording by feeding its server messages to a separate copy of the console's state, which runs on the
 * recording's clock.
 */
@NullMarked
package io.ticketing.app.replay;

import org.jspecify.annotations.NullMarked;
