/** A recording as a source of signals: it feeds a store of its own, whose clock is that of the recording. */
@NullMarked
package io.ticketing.app.replay;

import org.jspecify.annotations.NullMarked;
