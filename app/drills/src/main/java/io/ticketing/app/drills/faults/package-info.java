/** The faults that a drill can inject into a node or its network. */
@NullMarked
package io.ticketing.app.drills.faults;

import org.jspecify.annotations.NullMarked;
