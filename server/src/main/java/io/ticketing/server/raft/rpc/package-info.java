/** The transport for Raft messages: blocking sockets that each carry one request and its reply at a time. */
@NullMarked
package io.ticketing.server.raft.rpc;

import org.jspecify.annotations.NullMarked;
