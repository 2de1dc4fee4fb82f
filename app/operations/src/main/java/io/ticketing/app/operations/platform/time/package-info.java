/** Parses the times that users type in the console and on the command line. */
@NullMarked
package io.ticketing.app.operations.platform.time;

import org.jspecify.annotations.NullMarked;
