package io.ticketing.app.drills.application;

import io.ticketing.app.drills.cluster.NodeFailure;
import io.ticketing.app.operations.platform.words.Formats;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Starts a node again that has exited or hangs by accident, as a service manager would. Use it from one thread. */
final class NodeSupervisor {
    /** This is long enough for a start on a busy machine, and shorter than a plan waits for a node. */
    static final Duration MAX_SILENCE = Duration.ofSeconds(60);

    /** A node that fails more often has a lasting problem, such as a full disk. */
    private static final int MAX_RESTARTS = 2;

    /** After a longer gap between two looks, the drill itself was suspended, and could not hear the nodes. */
    private static final Duration MAX_GAP = Duration.ofSeconds(10);

    private final Nodes nodes;
    private final Consumer<NodeAccident> listener;
    private final List<NodeAccident> accidents = new ArrayList<>();
    private final long[] excusedNanos;
    private long lastLookNanos;

    /** The processes of the nodes. */
    interface Nodes {
        /** Returns whether the node has a fault that can make it exit or fall silent. */
        boolean isDisabled(int node);

        Optional<NodeFailure> failure(int node);

        boolean hasReportedSince(int node, long nanos);

        /** Kills the node if it still runs, and starts it. */
        void restart(int node) throws IOException, InterruptedException;
    }

    NodeSupervisor(int size, Nodes nodes, long nowNanos, Consumer<NodeAccident> listener) {
        this.nodes = nodes;
        this.listener = listener;
        this.excusedNanos = new long[size];
        this.lastLookNanos = nowNanos;
        Arrays.fill(excusedNanos, nowNanos);
    }

    List<NodeAccident> accidents() {
        return List.copyOf(accidents);
    }

    boolean hasGivenUp() {
        return accidents.stream().anyMatch(accident -> !accident.isRestarted());
    }

    void look(long nowNanos) throws InterruptedException {
        if (nowNanos - lastLookNanos > MAX_GAP.toNanos()) {
            Arrays.fill(excusedNanos, nowNanos);
        }
        lastLookNanos = nowNanos;
        for (int node = 0; node < excusedNanos.length && !hasGivenUp(); node++) {
            lookAt(node, nowNanos);
        }
    }

    private void lookAt(int node, long nowNanos) throws InterruptedException {
        Optional<NodeFailure> failure = nodes.failure(node);
        long sinceNanos = nowNanos - MAX_SILENCE.toNanos();
        if (nodes.isDisabled(node)) {
            excusedNanos[node] = nowNanos;
        } else if (failure.isPresent()) {
            recover(
                    node,
                    nowNanos,
                    "exited with code " + failure.get().exitCode(),
                    failure.get().reason().toString());
        } else if (sinceNanos - excusedNanos[node] >= 0 && !nodes.hasReportedSince(node, sinceNanos)) {
            recover(node, nowNanos, "had not answered for " + Formats.duration(MAX_SILENCE), "");
        }
    }

    private void recover(int node, long nowNanos, String what, String output) throws InterruptedException {
        long restarts =
                accidents.stream().filter(earlier -> earlier.node() == node).count();
        NodeAccident accident = new NodeAccident(node, nowNanos, what, output, restarts < MAX_RESTARTS);
        try {
            if (accident.isRestarted()) {
                nodes.restart(node);
            }
        } catch (IOException cannot) {
            accident = new NodeAccident(node, nowNanos, what, (output + " " + cannot.getMessage()).strip(), false);
        }
        excusedNanos[node] = nowNanos;
        accidents.add(accident);
        listener.accept(accident);
    }
}
