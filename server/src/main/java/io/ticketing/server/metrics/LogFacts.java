package io.ticketing.server.metrics;

import io.ticketing.server.raft.Finding;
import io.ticketing.server.raft.NodeHealth;
import io.ticketing.server.raft.StoredLog;
import java.util.List;

/** How a node's end of the replicated log does. */
public record LogFacts(StoredLog stored, NodeHealth health, List<Finding> findings) {}
