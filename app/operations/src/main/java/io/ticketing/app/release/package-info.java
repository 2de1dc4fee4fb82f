/** The one guarded way to release locks, which the console and the command line share. */
@NullMarked
package io.ticketing.app.release;

import org.jspecify.annotations.NullMarked;
