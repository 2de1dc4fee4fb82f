package io.ticketing.server.config;

import io.ticketing.file.PathText;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Turns what was said of a cluster into this node's place in it, and collects what cannot be followed. */
final class ClusterCheck {
    private final ClusterStatements statements;
    private final Map<String, String> environment;
    private final Optional<IdentityFingerprint> identity;
    private final List<ConfigProblem> problems;

    ClusterCheck(
            ClusterStatements statements,
            Map<String, String> environment,
            Optional<IdentityFingerprint> identity,
            List<ConfigProblem> problems) {
        this.statements = statements;
        this.environment = environment;
        this.identity = identity;
        this.problems = problems;
    }

    /**
     * The node's place; empty in single mode, and after a problem.
     *
     * @param asked what somebody said for this server and not for all in the same environment
     */
    Optional<StatedCluster> check(ClusterStatements asked) {
        if (!statements.nameACluster()) {
            asked.details()
                    .forEach(detail ->
                            problems.add(detail.problem("Only a node of a cluster has this; name its " + "cluster with "
                                    + ClusterFlags.SELF + " and " + ClusterFlags.PEERS + ", or leave it out.")));
            return Optional.empty();
        }
        Optional<ClusterTiming> timing = new TimingCheck(statements, problems).check();
        return new NodePlacementCheck(statements, problems).check().flatMap(membership -> cluster(membership, timing));
    }

    private Optional<StatedCluster> cluster(NodePlacement membership, Optional<ClusterTiming> timing) {
        Optional<List<ClusterNode>> nodes = new NodesCheck(membership, statements.raft(), problems).check();
        List<HostPort> via = statements
                .raftVia()
                .map(stated -> new NodesCheck(membership, Optional.empty(), problems).said(stated))
                .orElse(List.of());
        Optional<Path> data = dataDirectory(membership);
        Optional<IdentityFingerprint> fingerprint = fingerprint(membership);
        if (nodes.isEmpty()
                || data.isEmpty()
                || fingerprint.isEmpty()
                || timing.isEmpty()
                || !(via.isEmpty() || via.size() == membership.size())) {
            return Optional.empty();
        }
        return Optional.of(new StatedCluster(
                membership,
                new ClusterConfig(membership.slot(), nodes.get(), data.get(), fingerprint.get(), timing.get())
                        .withLogsVia(via)));
    }

    private Optional<Path> dataDirectory(NodePlacement membership) {
        HostPort self = membership.first().get(membership.slot());
        if (statements.dataDirectory().isEmpty()) {
            Optional<Path> usual = StateDirectory.of(self, environment);
            if (usual.isEmpty()) {
                problems.add(new ConfigProblem(
                        "--data-dir", "This user has no home folder to keep the node's data in; name a directory."));
            }
            return usual;
        }
        Stated stated = statements.dataDirectory().get();
        try {
            Path directory =
                    PathText.readDataDirectory(stated.value(), Path.of("")).toAbsolutePath();
            return Optional.of(isSharedByNodes(stated) ? directory.resolve(StateDirectory.name(self)) : directory);
        } catch (InvalidPathException unreadable) {
            problems.add(stated.problem("This is not a path (" + unreadable.getReason() + "); name a directory."));
            return Optional.empty();
        }
    }

    /** One script may start several nodes, which then have one environment. */
    private static boolean isSharedByNodes(Stated directory) {
        return directory.source().equals(EnvironmentSource.DATA_DIRECTORY);
    }

    /** Clients of wire 0.4 check it. Where there are none, the nodes' addresses tell their cluster from another. */
    private Optional<IdentityFingerprint> fingerprint(NodePlacement membership) {
        Optional<PeerList> checked = membership.lists().stream()
                .filter(list -> list.wire() == WireVersion.V0_4)
                .findFirst();
        if (identity.isPresent() || checked.isEmpty()) {
            return identity.or(() -> Optional.of(ofAddresses(membership.first())));
        }
        if (problems.stream().noneMatch(problem -> problem.source().equals(IdentityFingerprint.VARIABLE))) {
            problems.add(new ConfigProblem(
                    IdentityFingerprint.VARIABLE,
                    "Clients of wire 0.4 know their cluster by its identity fingerprint, and this node has none; make"
                            + " one with \"openssl rand -hex 32\", and set it for all nodes and clients."));
        }
        return Optional.empty();
    }

    private static IdentityFingerprint ofAddresses(List<HostPort> nodes) {
        String text =
                nodes.stream().map(HostPort::toString).collect(Collectors.joining("\n", "ticketing/cluster\n", ""));
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return IdentityFingerprint.parse(HexFormat.of().formatHex(digest));
        } catch (NoSuchAlgorithmException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }
}
