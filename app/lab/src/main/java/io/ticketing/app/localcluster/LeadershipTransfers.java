package io.ticketing.app.localcluster;

import io.ticketing.app.words.AppProblem;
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

/** Hands leadership over in a cluster, as an operator does: through its nodes' logs. Used by one thread. */
public final class LeadershipTransfers {
    private final ServerFlags flags;
    private final Map<String, String> environment;

    private LeadershipTransfers(ServerFlags flags, Map<String, String> environment) {
        this.flags = flags;
        this.environment = Map.copyOf(environment);
    }

    /**
     * In a cluster of this machine.
     *
     * @param tls the certificates that its nodes were given, if they were
     */
    public static LeadershipTransfers in(ClusterPlan plan, ServerFlags tls) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.keySet().removeAll(Program.NOT_INHERITED);
        environment.put(IdentityFingerprint.VARIABLE, plan.fingerprint().toString());
        return new LeadershipTransfers(tls.with(ServerSettings.PEERS, plan.peers()), environment);
    }

    /** In a cluster of this machine whose nodes were given no certificate of their own. */
    public static LeadershipTransfers in(ClusterPlan plan) {
        return in(plan, ServerFlags.NONE);
    }

    /** In the cluster with these client addresses; the rest as the environment says. */
    public static LeadershipTransfers among(List<HostPort> clients) {
        return among(clients, ServerFlags.NONE);
    }

    /** In the cluster with these client addresses; the rest as the flags and the environment say. */
    public static LeadershipTransfers among(List<HostPort> clients, ServerFlags flags) {
        String peers = clients.stream().map(HostPort::toString).collect(Collectors.joining(","));
        return new LeadershipTransfers(flags.with(ServerSettings.PEERS, peers), System.getenv());
    }

    /**
     * Away from the node at this slot, to the next one that answers. Asks only once it has found the leader, and returns the instant of
     * the question, {@link System#nanoTime()}.
     *
     * @throws IOException with a sentence for people, if it was not done
     */
    public long awayFrom(int leaderSlot) throws IOException {
        try (ClusterAdmin admin = ClusterAdmin.of(ClusterConfigReader.read(environment, flags))) {
            List<Member> members = admin.list();
            int successor = successor(members, leaderSlot)
                    .orElseThrow(() -> new ProblemException(
                            members.isEmpty() ? admin.whyNobodyAnswers() : AppProblem.of("cluster.noheir")));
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
