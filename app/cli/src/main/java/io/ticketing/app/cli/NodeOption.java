package io.ticketing.app.cli;

import io.ticketing.server.config.ClusterFlags;
import io.ticketing.server.config.ServerConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What makes a server a node of a cluster, to be mixed in. The server checks it, with its other sources. */
final class NodeOption {
    @Option(
            names = ClusterFlags.SELF,
            paramLabel = "HOST:PORT",
            description = "This node's client address, as in --peers.")
    private @Nullable String self;

    @Option(
            names = ClusterFlags.PEERS,
            paramLabel = "[WIRE=]HOST:PORT,...",
            description = "The client addresses of all 3 or 5 nodes in slot order; again for each wire (default"
                    + " wire: 0.3).")
    private List<String> peers = new ArrayList<>();

    @Option(
            names = ClusterFlags.RAFT,
            paramLabel = "HOST:PORT,...",
            description = "Where the nodes' logs listen, in the order of --peers (default: client port + 200 of the"
                    + " first --peers).")
    private @Nullable String raft;

    @Option(
            names = ClusterFlags.DATA_DIRECTORY,
            paramLabel = "DIR",
            description = "This node's data (default: ticketing/HOST-PORT in the user's state directory).")
    private @Nullable String dataDirectory;

    @Option(
            names = ClusterFlags.HEARTBEAT,
            paramLabel = "MILLIS",
            description = "The heartbeat, at most half of the election time-out (default: 100).")
    private @Nullable String heartbeatMillis;

    @Option(
            names = ClusterFlags.ELECTION_TIMEOUT,
            paramLabel = "MIN[..MAX]",
            description = "After how long without its leader a node stands for election, in ms (default: 300..600).")
    private @Nullable String electionTimeoutMillis;

    @Option(
            names = "--join",
            description = "At its first start, wait to be taken in with \"members add\" by a cluster that runs without"
                    + " this node.")
    private boolean join;

    @Option(
            names = "--consecutive-tokens",
            defaultValue = "${env:TICKETING_CONSECUTIVE_TOKENS:-false}",
            description = "Count a cluster's fencing tokens 1, 2, 3 instead of from the time of day; after a restore"
                    + " they can repeat (default: TICKETING_CONSECUTIVE_TOKENS, true or false).")
    private boolean consecutiveTokens;

    /** What was read, with the switches that were given. */
    ServerConfig applyTo(ServerConfig config) {
        return config.cluster()
                .map(place -> join ? place.joining() : place)
                .map(place -> consecutiveTokens ? place.withConsecutiveTokens() : place)
                .map(config::withCluster)
                .orElse(config);
    }

    ClusterFlags flags(Optional<String> raftTlsCa) {
        return new ClusterFlags(
                Optional.ofNullable(self),
                peers,
                Optional.ofNullable(raft),
                raftTlsCa,
                Optional.ofNullable(dataDirectory),
                Optional.ofNullable(heartbeatMillis),
                Optional.ofNullable(electionTimeoutMillis));
    }
}
