package io.ticketing.app.drill;

import io.ticketing.app.localcluster.LeaderWatch;
import io.ticketing.app.words.AppProblem;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.problem.ProblemException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** What the nodes said of themselves while a drill went on. Thread-safe. */
final class NodesSeen implements LeaderWatch.Listener {
    private static final long LEADER_PATIENCE_SECONDS = 90;

    private final List<LeaderSeen> leaders = new ArrayList<>();
    private final Map<Integer, Heard> nodes = new TreeMap<>();

    private record Heard(NodeFigures figures, long atNanos) {}

    @Override
    public synchronized void leads(int slot, long term, long atNanos) {
        leaders.add(new LeaderSeen(slot, term, atNanos));
        notifyAll();
    }

    @Override
    public synchronized void stands(int slot, NodeFigures figures, long atNanos) {
        nodes.put(slot, new Heard(figures, atNanos));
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

    synchronized List<NodePart> nodes(long nowNanos) {
        return nodes.entrySet().stream()
                .map(entry -> part(entry.getKey(), entry.getValue(), nowNanos))
                .toList();
    }

    private static NodePart part(int slot, Heard heard, long nowNanos) {
        long silentMillis = Math.max(0, TimeUnit.NANOSECONDS.toMillis(nowNanos - heard.atNanos));
        return new NodePart(slot, heard.figures.getRole(), heard.figures.getTerm(), silentMillis);
    }
}
