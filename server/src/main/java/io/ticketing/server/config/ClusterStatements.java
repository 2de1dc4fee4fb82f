package io.ticketing.server.config;

import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.TypedText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one source says of a cluster, unchecked; what it does not mention is absent. The peers are one setting.
 *
 * @param peers one for each wire, or empty when it names none
 */
record ClusterStatements(
        Optional<Stated> self,
        List<Stated> peers,
        Optional<Stated> raft,
        Optional<Stated> raftVia,
        Optional<Stated> raftTlsCa,
        Optional<Stated> dataDirectory,
        Optional<Stated> heartbeatMillis,
        Optional<Stated> electionTimeoutMillis) {
    static final ClusterStatements NONE = new ClusterStatements(
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    /** This source, and the other one where this is silent. */
    ClusterStatements over(ClusterStatements lower) {
        return new ClusterStatements(
                self.or(() -> lower.self),
                peers.isEmpty() ? lower.peers : peers,
                raft.or(() -> lower.raft),
                raftVia.or(() -> lower.raftVia),
                raftTlsCa.or(() -> lower.raftTlsCa),
                dataDirectory.or(() -> lower.dataDirectory),
                heartbeatMillis.or(() -> lower.heartbeatMillis),
                electionTimeoutMillis.or(() -> lower.electionTimeoutMillis));
    }

    /** The same, as the first of the peers would say it. */
    ClusterStatements seenFromTheFirst() {
        Stated first = peers.getFirst();
        String list = TypedText.plain(first.value());
        Stated own = new Stated(
                AddressText.split(list.substring(list.indexOf('=') + 1)).getFirst(), first.source());
        return new ClusterStatements(
                Optional.of(own),
                peers,
                raft,
                raftVia,
                raftTlsCa,
                dataDirectory,
                heartbeatMillis,
                electionTimeoutMillis);
    }

    /** Whether a server of a cluster is meant. */
    boolean nameACluster() {
        return self.isPresent() || !peers.isEmpty();
    }

    /** Those that mean nothing without a cluster. */
    Stream<Stated> details() {
        return Stream.of(raft, raftVia, raftTlsCa, dataDirectory, heartbeatMillis, electionTimeoutMillis)
                .flatMap(Optional::stream);
    }
}
