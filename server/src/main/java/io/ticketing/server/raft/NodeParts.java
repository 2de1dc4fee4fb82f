package io.ticketing.server.raft;

import io.ticketing.server.replica.Replica;
import java.util.function.LongSupplier;

/** The components that {@link RaftStart} assembles for a node, besides the Ratis server. */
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
