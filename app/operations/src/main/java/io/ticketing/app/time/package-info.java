/** Times as people type them, for the console and the command line. */
@NullMarked
package io.ticketing.app.time;

import org.jspecify.annotations.NullMarked;
