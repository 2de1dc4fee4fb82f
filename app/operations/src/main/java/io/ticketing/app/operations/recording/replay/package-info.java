/**
 * Replays a recording by feeding its server messages to a separate copy of the console's state, which runs on the
 * recording's clock.
 */
@NullMarked
package io.ticketing.app.operations.recording.replay;

import org.jspecify.annotations.NullMarked;
