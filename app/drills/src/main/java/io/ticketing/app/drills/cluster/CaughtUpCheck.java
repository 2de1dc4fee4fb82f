package io.ticketing.app.drills.cluster;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.problem.Problem;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Checks whether all nodes follow one leader and have applied the log entries that this leader had committed at its
 * first status report. Only then can the cluster tolerate the planned loss of a node. This class is thread-safe.
 */
final class CaughtUpCheck implements LeaderWatch.Listener {
    private final CountDownLatch caughtUp = new CountDownLatch(1);
    private final int size;
    private final Map<Integer, NodeFigures> nodes = new HashMap<>();
    private OptionalInt leader = OptionalInt.empty();
    private long term;
    private long committed;

    /** Creates a check for a cluster with this number of nodes. */
    CaughtUpCheck(int size) {
        this.size = size;
    }

    @Override
    public void onLeader(int slot, long newTerm, long atNanos) {}

    @Override
    public synchronized void onStatus(int slot, NodeFigures figures, long atNanos) {
        nodes.put(slot, figures);
        if (figures.getRole() == Role.ROLE_LEADER && figures.getTerm() > term) {
            leader = OptionalInt.of(slot);
            term = figures.getTerm();
            committed = figures.getCommitIndex();
        }
        if (isCaughtUp()) {
            caughtUp.countDown();
        }
    }

    /** Waits until all nodes have caught up, and returns false on timeout. */
    boolean await(Duration timeout) throws InterruptedException {
        return caughtUp.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns the leader, once all nodes have caught up. */
    synchronized int leader() {
        return leader.orElseThrow();
    }

    synchronized boolean isCaughtUp() {
        return leader.isPresent() && IntStream.range(0, size).allMatch(this::hasCaughtUp);
    }

    private boolean hasCaughtUp(int slot) {
        NodeFigures node = nodes.get(slot);
        return node != null
                && node.getTerm() == term
                && hasExpectedRole(slot, node)
                && node.getAppliedIndex() >= committed;
    }

    private boolean hasExpectedRole(int slot, NodeFigures node) {
        return slot == leader.orElse(-1)
                ? node.getRole() == Role.ROLE_LEADER
                : node.getRole() == Role.ROLE_FOLLOWER && node.getLeaderSlot() == leader.orElse(-1);
    }

    /** Returns the node whose output best explains the delay: the first that is silent, or else that is behind. */
    synchronized int firstMissing() {
        return IntStream.concat(
                        IntStream.range(0, size).filter(slot -> !nodes.containsKey(slot)),
                        IntStream.range(0, size).filter(slot -> !hasCaughtUp(slot)))
                .findFirst()
                .orElse(0);
    }

    /** Describes what the check is still waiting for. */
    synchronized Problem missing() {
        if (leader.isEmpty()) {
            return AppProblem.of("cluster.leaderless");
        }
        return IntStream.range(0, size)
                .filter(slot -> !hasCaughtUp(slot))
                .mapToObj(slot -> nodes.containsKey(slot)
                        ? AppProblem.of("cluster.behind", slot)
                        : AppProblem.of("cluster.silent", slot))
                .reduce((first, next) -> AppProblem.of("and", first, next))
                .orElse(Problem.verbatim(""));
    }
}
