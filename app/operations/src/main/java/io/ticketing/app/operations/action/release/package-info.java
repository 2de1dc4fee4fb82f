/** Force-releases locks with safety checks and auditing. The console and the command line share this code. */
@NullMarked
package io.ticketing.app.operations.action.release;

import org.jspecify.annotations.NullMarked;
