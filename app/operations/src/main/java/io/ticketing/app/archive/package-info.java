/** The lines of the event list, and the archive that stores events on disk. */
@NullMarked
package io.ticketing.app.archive;

import org.jspecify.annotations.NullMarked;
