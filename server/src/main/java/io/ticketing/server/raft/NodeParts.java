package io.ticketing.server.raft;

import io.ticketing.server.replica.Replica;
import java.util.function.LongSupplier;

/** What stands beside Ratis in a node, as {@link RaftStart} has put it together. */
record NodeParts(
        Replica replica,
        Leadership leadership,
        Participation participation,
        Surveyor surveyor,
        PeerWatch peers,
        Disk disk,
        GrantAgesFile grantAges,
        NodeEnd end,
        LongSupplier nanoTime) {}
