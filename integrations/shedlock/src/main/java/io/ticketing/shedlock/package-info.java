/** Ticketing as the store of ShedLock. */
@NullMarked
package io.ticketing.shedlock;

import org.jspecify.annotations.NullMarked;
