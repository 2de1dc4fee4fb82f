package io.ticketing.app.drills.run;

import io.ticketing.app.drills.cluster.LeaderWatch;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.ProblemException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Records which nodes were the leader during a drill, and which versions the nodes ran. It uses the nodes' own reports
 * if every observer port answers, and otherwise what a {@link LeaderProbe} sees. This class is thread-safe.
 */
final class LeaderLog implements LeaderWatch.Listener {
    private static final long LEADER_TIMEOUT_SECONDS = 90;

    private final int nodeCount;
    private final List<LeaderSighting> reported = new ArrayList<>();
    private final List<LeaderSighting> probed = new ArrayList<>();
    private final Map<Integer, String> releases = new HashMap<>();

    LeaderLog(int nodeCount) {
        this.nodeCount = nodeCount;
    }

    @Override
    public synchronized void onVersion(int slot, String release) {
        releases.put(slot, release);
        notifyAll();
    }

    /** Returns the nodes' versions, separated by commas. There is more than one during a rolling upgrade. */
    synchronized String release() {
        return releases.values().stream().distinct().sorted().collect(Collectors.joining(", "));
    }

    @Override
    public synchronized void onLeader(int slot, long term, long atNanos) {
        reported.add(new LeaderSighting(slot, atNanos));
        notifyAll();
    }

    /** Records that this node has answered a request that only a leader answers. */
    synchronized void onAnswer(int slot, long atNanos) {
        if (probed.isEmpty() || probed.getLast().slot() != slot) {
            probed.add(new LeaderSighting(slot, atNanos));
            notifyAll();
        }
    }

    /** Returns whether a leader could go unreported, because some observer port has not answered. */
    synchronized boolean needsProbe() {
        return releases.size() < nodeCount || reported.isEmpty();
    }

    private List<LeaderSighting> leaders() {
        return needsProbe() && !probed.isEmpty() ? probed : reported;
    }

    /**
     * Waits until a leader is known.
     *
     * @throws IOException with a message for the user, if none is known in time
     */
    synchronized void awaitLeader() throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(LEADER_TIMEOUT_SECONDS);
        while (leaders().isEmpty()) {
            long leftMillis = TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime());
            if (leftMillis <= 0) {
                throw new ProblemException(AppProblem.of("drill.leaderless", LEADER_TIMEOUT_SECONDS));
            }
            wait(leftMillis);
        }
    }

    /** Returns the index of the node that most recently became the leader. Call {@link #awaitLeader} first. */
    synchronized int leader() {
        return leaders().getLast().slot();
    }

    synchronized List<LeaderSighting> changes() {
        return List.copyOf(leaders());
    }
}
