/** Parses the times that users type in the console and on the command line. */
@NullMarked
package io.ticketing.app.time;

import org.jspecify.annotations.NullMarked;
