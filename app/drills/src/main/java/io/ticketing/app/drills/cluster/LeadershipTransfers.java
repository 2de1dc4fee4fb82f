package io.ticketing.app.drills.cluster;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.server.config.ClusterConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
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

/**
 * Transfers a cluster's leadership through the nodes' Raft ports, as {@code ticketing members transfer} does. This
 * class is not thread-safe.
 */
public final class LeadershipTransfers {
    private final ServerFlags flags;
    private final Map<String, String> environment;

    private LeadershipTransfers(ServerFlags flags, Map<String, String> environment) {
        this.flags = flags;
        this.environment = Map.copyOf(environment);
    }

    /**
     * Returns an instance for a local cluster.
     *
     * @param tls the certificate flags that the nodes were given, if any
     */
    public static LeadershipTransfers forPlan(ClusterPlan plan, ServerFlags tls) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.keySet().removeAll(NodeProcessLauncher.NOT_INHERITED);
        environment.put(IdentityFingerprint.VARIABLE, plan.fingerprint().toString());
        return new LeadershipTransfers(tls.with(ServerSettings.PEERS, plan.peers()), environment);
    }

    /** Returns an instance for a local cluster whose nodes were given no certificate flags. */
    public static LeadershipTransfers forPlan(ClusterPlan plan) {
        return forPlan(plan, ServerFlags.NONE);
    }

    /** Returns an instance for the cluster with these client addresses. Other settings come from the environment. */
    public static LeadershipTransfers forAddresses(List<HostPort> clients) {
        return forAddresses(clients, ServerFlags.NONE);
    }

    /**
     * Returns an instance for the cluster with these client addresses. Other settings come from the flags and the
     * environment.
     */
    public static LeadershipTransfers forAddresses(List<HostPort> clients, ServerFlags flags) {
        String peers = clients.stream().map(HostPort::toString).collect(Collectors.joining(","));
        return new LeadershipTransfers(flags.with(ServerSettings.PEERS, peers), System.getenv());
    }

    /** Returns a copy that uses this fingerprint, if there is one, instead of the one in the environment. */
    public LeadershipTransfers withIdentity(Optional<IdentityFingerprint> identity) {
        Map<String, String> changed = new HashMap<>(environment);
        identity.ifPresent(fingerprint -> changed.put(IdentityFingerprint.VARIABLE, fingerprint.toString()));
        return new LeadershipTransfers(flags, changed);
    }

    /**
     * Moves leadership from the node at this slot to the next follower that responds. It first locates the leader and
     * then sends the transfer request.
     *
     * @return the {@link System#nanoTime()} at which the request was sent
     * @throws IOException with a message for the user, if the transfer failed
     */
    public long transferFrom(int leaderSlot) throws IOException {
        try (ClusterAdmin admin = ClusterAdmin.of(ClusterConfigReader.read(environment, flags))) {
            List<Member> members = admin.list().members();
            int successor = successor(members, leaderSlot)
                    .orElseThrow(() -> new ProblemException(
                            members.isEmpty() ? admin.unreachableProblem() : AppProblem.of("cluster.noheir")));
            List<Long> askedNanos = new ArrayList<>();
            if (admin.transferTo(successor, () -> askedNanos.add(System.nanoTime()))
                    instanceof MembershipOutcome.Failed(Problem problem)) {
                throw new ProblemException(problem);
            }
            return askedNanos.getFirst();
        }
    }

    private static Optional<Integer> successor(List<Member> members, int leaderSlot) {
        return members.stream()
                .filter(member -> member.role().equals(Optional.of(Role.FOLLOWER)))
                .map(Member::slot)
                .min(Comparator.comparingInt((Integer slot) -> slot < leaderSlot ? 1 : 0)
                        .thenComparing(Comparator.naturalOrder()));
    }
}
