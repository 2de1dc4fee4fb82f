/**
 * The handling of lock requests on a cluster node. The leader decides ahead of the replicated log and replies once the
 * decision is committed; the other nodes redirect clients to the leader. This package does not depend on how the log is
 * replicated.
 */
@NullMarked
package io.ticketing.server.cluster;

import org.jspecify.annotations.NullMarked;
