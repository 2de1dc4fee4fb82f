package io.ticketing.app.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What can happen to a node for a while. Afterwards it runs, on what it has. */
enum NodeFault {
    KILLED {
        @Override
        void begin(ChaosRun chaos, int slot) {
            chaos.node(slot).kill();
        }
    },
    /** Killed, and what it had not flushed is lost. */
    POWER_CUT {
        @Override
        void prepare(ChaosRun chaos, int slot) throws IOException {
            UnflushedWrites.track(chaos.processId(slot), chaos.dataOf(slot));
            // Grants that clients know of, and that the node would forget if it did not flush them.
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
    /** A new disk: the machine is the old one, all its data are gone. */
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
            chaos.network().cutFromPeers(slot);
        }
    },
    UNHEARD {
        @Override
        void begin(ChaosRun chaos, int slot) {
            chaos.network().cutSending(slot);
        }
    },
    DEAF {
        @Override
        void begin(ChaosRun chaos, int slot) {
            chaos.network().cutHearing(slot);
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
            ProcessLimits.giveHandles(chaos.processId(slot));
        }
    };

    /** While all nodes are still well. */
    void prepare(ChaosRun chaos, int slot) throws IOException {}

    /** Returns when it has begun. */
    abstract void begin(ChaosRun chaos, int slot) throws IOException, InterruptedException;

    /** Ends what a running process suffers from. */
    void undo(ChaosRun chaos, int slot) throws IOException, InterruptedException {}

    /** Between the end of its process and the next start. */
    void afterExit(ChaosRun chaos, int slot) throws IOException {}

    /** Whether its process is told to end by this. */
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
