package io.ticketing.app.localcluster;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ClusterConfigReader;
import io.ticketing.server.config.ClusterFlags;
import io.ticketing.server.config.TlsFlags;
import io.ticketing.server.raft.ClusterAdmin;
import io.ticketing.server.raft.Member;
import io.ticketing.server.raft.MembershipOutcome;
import io.ticketing.server.raft.RaftStatus.Role;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Hands leadership over in a cluster, as an operator does: through its nodes' logs. Used by one thread. */
public final class Transfers {
    private final ClusterFlags cluster;
    private final TlsFlags tls;
    private final Map<String, String> environment;

    /**
     * In the cluster that these name.
     *
     * @param environment such as {@link System#getenv()}
     */
    public Transfers(ClusterFlags cluster, TlsFlags tls, Map<String, String> environment) {
        this.cluster = cluster;
        this.tls = tls;
        this.environment = Map.copyOf(environment);
    }

    /**
     * In a cluster of this machine.
     *
     * @param tls the certificate that its nodes were given, if they were
     * @param raftTlsCa who vouches for its nodes
     */
    public static Transfers in(ClusterPlan plan, TlsFlags tls, Optional<String> raftTlsCa) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.keySet().removeAll(Program.NOT_INHERITED);
        environment.put(IdentityFingerprint.VARIABLE, plan.fingerprint().toString());
        return new Transfers(ClusterFlags.ofPeers(plan.peers(), Optional.empty(), raftTlsCa), tls, environment);
    }

    /** In a cluster of this machine whose nodes were given no certificate of their own. */
    public static Transfers in(ClusterPlan plan) {
        return in(plan, TlsFlags.NONE, Optional.empty());
    }

    /** In the cluster with these client addresses, its logs where convention puts them; the rest as the environment says. */
    public static Transfers among(List<HostPort> clients) {
        String peers = clients.stream().map(HostPort::toString).collect(Collectors.joining(","));
        return new Transfers(
                ClusterFlags.ofPeers(List.of(peers), Optional.empty(), Optional.empty()),
                TlsFlags.NONE,
                System.getenv());
    }

    /**
     * Away from the node at this slot, to the next one that answers. Asks only once it has found the leader, and returns the instant of
     * the question, {@link System#nanoTime()}.
     *
     * @throws IOException with a sentence for people, if it was not done
     */
    public long awayFrom(int leaderSlot) throws IOException {
        try (ClusterAdmin membership = ClusterAdmin.of(config())) {
            List<Member> members = membership.list();
            int heir = heir(members, leaderSlot)
                    .orElseThrow(() -> new IOException(
                            members.isEmpty()
                                    ? membership.whyNobodyAnswers()
                                    : "There is no follower that answers and could lead."));
            List<Long> askedNanos = new ArrayList<>();
            if (membership.transferTo(heir, () -> askedNanos.add(System.nanoTime()))
                    instanceof MembershipOutcome.Failed(String sentence)) {
                throw new IOException(sentence);
            }
            return askedNanos.getFirst();
        }
    }

    private static Optional<Integer> heir(List<Member> members, int leaderSlot) {
        return members.stream()
                .filter(member -> member.role().equals(Optional.of(Role.FOLLOWER)))
                .map(Member::slot)
                .min(Comparator.comparingInt((Integer slot) -> slot < leaderSlot ? 1 : 0)
                        .thenComparing(Comparator.naturalOrder()));
    }

    private ClusterConfig config() throws IOException {
        return switch (ClusterConfigReader.read(environment, cluster, tls)) {
            case ClusterConfigReader.Outcome.Valid(ClusterConfig config) -> config;
            case ClusterConfigReader.Outcome.Invalid invalid ->
                throw new IOException(invalid.problems().getFirst().toString());
        };
    }
}
