/** The replicated state of a cluster: log entries, snapshots, and the lock holders that result from them. */
@NullMarked
package io.ticketing.server.replica;

import org.jspecify.annotations.NullMarked;
