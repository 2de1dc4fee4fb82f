package io.ticketing.server.config;

import static io.ticketing.server.config.ServerSettings.CONSECUTIVE_TOKENS;
import static io.ticketing.server.config.ServerSettings.IDENTITY;
import static io.ticketing.server.config.ServerSettings.JOIN;
import static io.ticketing.server.config.ServerSettings.PEERS;
import static io.ticketing.server.config.ServerSettings.RAFT_VIA;
import static io.ticketing.server.config.ServerSettings.SELF;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads the cluster settings and finds this node's slot. */
public final class ClusterConfigReader {
    private ClusterConfigReader() {}

    /**
     * Reads the cluster settings for an admin command. The command is not a node itself, so the result is written from
     * the point of view of the first node.
     *
     * @param environment the environment variables, such as {@link System#getenv()}
     * @throws IOException with one line for the user per problem
     */
    public static ClusterConfig read(Map<String, String> environment, ServerFlags flags) throws IOException {
        ConfigCheck check = new ConfigCheck(Optional.empty(), environment, flags);
        if (!check.isSet(PEERS)) {
            throw new IOException(
                    PEERS.flag() + ": No cluster is configured. List its nodes with " + names(PEERS) + ".");
        }
        return cluster(check, _ -> Optional.of(0))
                .filter(_ -> check.reports() == 0)
                .orElseThrow(() -> new IOException(
                        check.problems().stream().map(ConfigProblem::toString).collect(Collectors.joining("\n"))));
    }

    /** Returns this node's cluster configuration, or empty for a single server or after reporting a problem. */
    static Optional<ClusterConfig> ofThisNode(ConfigCheck check) {
        if (check.isSet(SELF) && check.isSet(PEERS)) {
            return cluster(check, lists -> check.find(SELF, own -> slotOf(own, lists)));
        }
        if (check.isSet(SELF)) {
            check.report(
                    SELF,
                    "The list of peers is missing. List the addresses of all nodes, including this one, with "
                            + names(PEERS) + ".");
        } else if (check.isSet(PEERS)) {
            check.report(
                    PEERS, "This node's own address is missing. Set it to one of the peers with " + names(SELF) + ".");
        }
        return Optional.empty();
    }

    private static String names(Setting<?> setting) {
        return setting.flag() + " or " + setting.variable();
    }

    private static Optional<ClusterConfig> cluster(
            ConfigCheck check, Function<List<PeerList>, Optional<Integer>> slotAmongPeers) {
        ClusterTiming timing = TimingReader.read(check);
        List<ClusterNode> nodes = NodesReader.read(check);
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        List<PeerList> lists =
                check.all(PEERS).stream().map(SourcedValue::value).toList();
        PeerList first = lists.getFirst();
        List<HostPort> tunnels = check.find(RAFT_VIA, first::raftAddresses).orElse(List.of());
        return slotAmongPeers
                .apply(lists)
                .flatMap(slot -> DataDirectoryReader.ofNode(
                                check, first.addresses().get(slot))
                        .map(data -> new ClusterConfig(
                                slot,
                                nodes,
                                RaftListenerReader.read(
                                        check,
                                        first.addresses().get(slot),
                                        nodes.get(slot).raft(),
                                        nodes,
                                        tunnels),
                                data,
                                fingerprint(check, lists),
                                timing,
                                TlsReader.betweenPeers(check),
                                tunnels,
                                check.values().get(JOIN),
                                check.values().get(CONSECUTIVE_TOKENS),
                                Optional.empty())));
    }

    private static int slotOf(HostPort own, List<PeerList> lists) {
        List<HostPort> all =
                lists.stream().flatMap(list -> list.addresses().stream()).toList();
        if (!all.contains(own)) {
            String peers = all.stream().map(HostPort::toString).collect(Collectors.joining(", "));
            throw new IllegalArgumentException("The address " + own + " is not among the peers " + peers
                    + ". Write it exactly as it appears in that list.");
        }
        // There is one list of addresses per wire protocol, and all have the same length, so the remainder is the
        // node's index.
        return all.indexOf(own) % lists.getFirst().addresses().size();
    }

    /**
     * Returns the configured fingerprint, which wire protocol 0.4 requires because its clients check it. A cluster with
     * only wire 0.3 may omit the fingerprint and is then identified by a hash of its nodes' addresses.
     */
    private static IdentityFingerprint fingerprint(ConfigCheck check, List<PeerList> lists) {
        if (!check.isSet(IDENTITY) && lists.stream().anyMatch(list -> list.wire() == WireVersion.V0_4)) {
            check.report(
                    IDENTITY,
                    "A cluster with wire 0.4 needs an identity fingerprint. Create one with \"openssl rand -hex 32\","
                            + " and set it for all nodes and clients.");
        }
        return check.find(IDENTITY).orElseGet(() -> ofAddresses(lists.getFirst().addresses()));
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
