/** The replicated log, built on Apache Ratis. Only this package and {@code raft.rpc} use Ratis types. */
@NullMarked
package io.ticketing.server.raft;

import org.jspecify.annotations.NullMarked;
