/** Compares two recordings of a server's lock activity, which are aligned at their starts. */
@NullMarked
package io.ticketing.app.operations.recording.compare;

import org.jspecify.annotations.NullMarked;
