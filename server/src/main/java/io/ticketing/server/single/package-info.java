/** The in-memory single server, in which the lock table's decisions take effect immediately. */
@NullMarked
package io.ticketing.server.single;

import org.jspecify.annotations.NullMarked;
