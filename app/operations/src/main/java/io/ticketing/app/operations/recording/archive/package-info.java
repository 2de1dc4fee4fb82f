/** The lines of the event list, and the archive that stores events on disk. */
@NullMarked
package io.ticketing.app.operations.recording.archive;

import org.jspecify.annotations.NullMarked;
