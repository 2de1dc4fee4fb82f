package io.ticketing.server.raft;

import io.ticketing.server.replica.Replica;
import java.util.function.LongSupplier;

/** The components that {@link RaftNodeFactory} assembles for a node, besides the Ratis server. */
record RaftNodeComponents(
        Replica replica,
        RaftEventListener listener,
        LeadershipTracker leadership,
        RaftSafetyRules safetyRules,
        ClusterStatusClient statusClient,
        PeerMonitor peers,
        LockStateMachine machine,
        StorageGuard guard,
        DiskMonitor disk,
        LeaderSilences silences,
        ElectionTimeouts timeouts,
        GrantAgesFile grantAges,
        FatalErrorHandler fatalErrors,
        LongSupplier nanoTime) {}
