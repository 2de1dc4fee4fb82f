package io.ticketing.app.drill;

import io.ticketing.app.localcluster.LeaderWatch;
import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.ProblemException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Which nodes led while a drill went on, and what they ran. Thread-safe. */
final class NodesSeen implements LeaderWatch.Listener {
    private static final long LEADER_PATIENCE_SECONDS = 90;

    private final List<LeaderSeen> leaders = new ArrayList<>();
    private final Map<Integer, String> releases = new HashMap<>();

    @Override
    public synchronized void runs(int slot, String release) {
        releases.put(slot, release);
    }

    /** More than one in the middle of an upgrade. */
    synchronized String release() {
        return releases.values().stream().distinct().sorted().collect(Collectors.joining(", "));
    }

    @Override
    public synchronized void leads(int slot, long term, long atNanos) {
        leaders.add(new LeaderSeen(slot, term, atNanos));
        notifyAll();
    }

    /**
     * Returns when a node leads.
     *
     * @throws IOException with a sentence for people, if none says so for long
     */
    synchronized void awaitLeader() throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(LEADER_PATIENCE_SECONDS);
        while (leaders.isEmpty()) {
            long leftMillis = TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime());
            if (leftMillis <= 0) {
                throw new ProblemException(AppProblem.of("drill.leaderless", LEADER_PATIENCE_SECONDS));
            }
            wait(leftMillis);
        }
    }

    /** The slot of the newest leader; there must be one. */
    synchronized int leader() {
        return leaders.getLast().slot();
    }

    synchronized List<LeaderSeen> changes() {
        return List.copyOf(leaders);
    }
}
