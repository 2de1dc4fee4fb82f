/** Decides when a key, a pattern or a client is free, for the console and for scripts that wait for that. */
@NullMarked
package io.ticketing.app.operations.analysis.free;

import org.jspecify.annotations.NullMarked;
