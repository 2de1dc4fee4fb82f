/** Replays a recording by feeding its signals to a separate store that runs on the recording's clock. */
@NullMarked
package io.ticketing.app.replay;

import org.jspecify.annotations.NullMarked;
