package io.ticketing.benchmarks.recovery;

import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.util.List;

/** How to start, watch and use three nodes of a lock service. */
interface Service {
    int SIZE = 3;
    int ELECTION_TIMEOUT_MILLIS = 2_000;

    /** What the nodes are configured for. */
    enum Purpose {
        /** The nodes serve a {@link HoldingLoad}, and have an election timeout of {@link #ELECTION_TIMEOUT_MILLIS}. */
        KILLS,
        /** The nodes have the settings of {@code ./bench cluster}. */
        THROUGHPUT
    }

    /** Watches one process of a node. Implementations are thread-safe. */
    interface Watch extends AutoCloseable {
        NodeStatus status();

        @Override
        default void close() {}
    }

    ProcessBuilder node(int slot);

    HostPort raftAddress(int slot);

    HostPort statusAddress(int slot);

    /** Starts to watch a node whose {@link #statusAddress} accepts connections. */
    Watch watch(int slot);

    HoldingLoad startLoad(Workspace workspace, Ledger ledger) throws IOException;

    /** Returns the arguments with which a {@code ColdClient} finds the nodes. */
    List<String> coldClientArguments();
}
