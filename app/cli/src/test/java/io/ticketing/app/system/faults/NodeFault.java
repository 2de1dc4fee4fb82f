package io.ticketing.app.system.faults;

import io.ticketing.app.drills.cluster.network.Impairment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The temporary faults that a test can inject into a node. Afterwards the node runs again with whatever data it has
 * left.
 */
enum NodeFault {
    KILLED {
        @Override
        void begin(ChaosRun chaos, int slot) {
            chaos.node(slot).kill();
        }
    },
    /** The node is killed and loses the writes that it had not flushed. */
    POWER_CUT {
        @Override
        void prepare(ChaosRun chaos, int slot) throws IOException {
            UnflushedWrites.track(chaos.processId(slot), chaos.dataOf(slot));
            // Wait for acknowledged grants, which the node would forget if it had not flushed them.
            chaos.awaitGrants();
        }

        @Override
        void begin(ChaosRun chaos, int slot) {
            chaos.node(slot).kill();
        }

        @Override
        void afterExit(ChaosRun chaos, int slot) throws IOException {
            System.out.println("  node " + slot + " lost " + UnflushedWrites.lose(chaos.dataOf(slot)) + " writes");
        }
    },
    STOPPED {
        @Override
        void begin(ChaosRun chaos, int slot) {
            chaos.node(slot).stop();
        }
    },
    /** The node gets a new disk: it keeps its address but loses all its data. */
    EMPTIED {
        @Override
        void begin(ChaosRun chaos, int slot) throws IOException {
            chaos.node(slot).kill();
            chaos.awaitStopped(slot);
            delete(chaos.dataOf(slot));
        }
    },
    PAUSED {
        @Override
        void begin(ChaosRun chaos, int slot) throws IOException {
            chaos.node(slot).pause();
        }

        @Override
        void undo(ChaosRun chaos, int slot) throws IOException {
            chaos.node(slot).resume();
        }
    },
    CUT_FROM_PEERS {
        @Override
        void begin(ChaosRun chaos, int slot) {
            chaos.network().impair(List.of(new Impairment.Sending(slot), new Impairment.Receiving(slot)));
        }
    },
    UNHEARD {
        @Override
        void begin(ChaosRun chaos, int slot) {
            chaos.network().impair(List.of(new Impairment.Sending(slot)));
        }
    },
    DEAF {
        @Override
        void begin(ChaosRun chaos, int slot) {
            chaos.network().impair(List.of(new Impairment.Receiving(slot)));
        }
    },
    DISK_FULL {
        @Override
        void begin(ChaosRun chaos, int slot) throws IOException, InterruptedException {
            ProcessLimits.fillDisk(chaos.processId(slot));
        }

        @Override
        void undo(ChaosRun chaos, int slot) throws IOException, InterruptedException {
            ProcessLimits.makeRoomOnDisk(chaos.processId(slot));
        }
    },
    NO_HANDLES {
        @Override
        void begin(ChaosRun chaos, int slot) throws IOException, InterruptedException {
            ProcessLimits.takeFreeHandles(chaos.processId(slot));
        }

        @Override
        void undo(ChaosRun chaos, int slot) throws IOException, InterruptedException {
            ProcessLimits.restoreHandleLimit(chaos.processId(slot));
        }
    };

    /** Prepares the fault while all nodes are still healthy. */
    void prepare(ChaosRun chaos, int slot) throws IOException {}

    /** Injects the fault, and returns once it has begun. */
    abstract void begin(ChaosRun chaos, int slot) throws IOException, InterruptedException;

    /** Undoes the fault in a process that is still running. */
    void undo(ChaosRun chaos, int slot) throws IOException, InterruptedException {}

    /** Runs between the exit of the node's process and its restart. */
    void afterExit(ChaosRun chaos, int slot) throws IOException {}

    /** Returns whether this fault stops or kills the process. */
    final boolean endsProcess() {
        return this == KILLED || this == POWER_CUT || this == STOPPED || this == EMPTIED;
    }

    private static void delete(Path directory) throws IOException {
        List<Path> all;
        try (Stream<Path> found = Files.walk(directory)) {
            all = found.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path each : all) {
            Files.delete(each);
        }
    }
}
