package io.ticketing.app.drills.faults;

import io.ticketing.app.drills.cluster.FaultyDisk;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.LocalNetwork;
import io.ticketing.app.drills.cluster.LocalNode;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Injects faults into a local cluster. Use it from one thread at a time. */
public final class LocalFaults implements FaultInjector {
    private static final long END_SECONDS = 10;

    private final LocalCluster cluster;
    private final Transfer transfer;
    private final List<Set<Fault>> active;

    /** Transfers leadership. */
    @FunctionalInterface
    public interface Transfer {
        /**
         * Moves leadership away from the node at this slot, and returns the instant at which the request was sent.
         *
         * @throws IOException with a message for the user, if the transfer failed
         */
        long from(int leaderSlot) throws IOException;
    }

    public LocalFaults(LocalCluster cluster, Transfer transfer) {
        this.cluster = cluster;
        this.transfer = transfer;
        this.active = cluster.plan()
                .slots()
                .<Set<Fault>>mapToObj(_ -> EnumSet.noneOf(Fault.class))
                .toList();
    }

    @Override
    public Injection inject(Fault fault, int slot) throws IOException {
        long atNanos = begin(fault, cluster.node(slot));
        if (fault.isUndone()) {
            active.get(slot).add(fault);
        }
        return new Injection(fault, slot, atNanos);
    }

    /** Returns the active faults of this node. */
    public Set<Fault> of(int slot) {
        return Set.copyOf(active.get(slot));
    }

    private long begin(Fault fault, LocalNode node) throws IOException {
        long atNanos = System.nanoTime();
        switch (fault) {
            case TRANSFER -> atNanos = transfer.from(node.slot());
            case SIGTERM -> node.stop();
            case SIGKILL -> node.kill();
            case PAUSE -> node.pause();
            case CUT -> {
                network().cutFromPeers(node.slot());
                network().cutFromClients(node.slot());
            }
            case CUT_PEERS -> network().cutFromPeers(node.slot());
            case CUT_SENDING -> network().cutSending(node.slot());
            case CUT_HEARING -> network().cutReceiving(node.slot());
            case CUT_CLIENTS -> network().cutFromClients(node.slot());
            case SLOW_DISK -> disk(node).delayFlushes(FaultyDisk.SLOW_FLUSH);
            case FULL_DISK -> disk(node).setFull(true);
            case BY_HAND -> throw new IOException("The fault by-hand cannot be injected automatically.");
        }
        return atNanos;
    }

    private LocalNetwork network() throws IOException {
        return cluster.network()
                .orElseThrow(() -> new IOException("This cluster was started without a network that can be cut."));
    }

    private static FaultyDisk disk(LocalNode node) throws IOException {
        return node.disk()
                .orElseThrow(() -> new IOException("This node was started without a disk that can be made to fail."));
    }

    /** Undoes one fault, if the node has it. If the fault stopped the node, the node is restarted. */
    public void undo(Fault fault, int slot) throws IOException, InterruptedException {
        if (!active.get(slot).remove(fault)) {
            return;
        }
        LocalNode node = cluster.node(slot);
        switch (fault) {
            case SIGTERM, SIGKILL -> {
                var _ = node.awaitExit(END_SECONDS);
                node.start();
            }
            case PAUSE -> node.resume();
            case CUT -> {
                network().healPeers(slot);
                network().healClients(slot);
            }
            case CUT_PEERS, CUT_SENDING, CUT_HEARING -> network().healPeers(slot);
            case CUT_CLIENTS -> network().healClients(slot);
            case SLOW_DISK -> disk(node).delayFlushes(Duration.ZERO);
            case FULL_DISK -> {
                disk(node).setFull(false);
                node.start();
            }
            case TRANSFER, BY_HAND -> {}
        }
    }

    /** Undoes all faults of this node. */
    public void repair(int slot) throws IOException, InterruptedException {
        // Undo in reverse order, so that the disk works and the process is resumed before we wait for its exit and
        // restart it.
        for (Fault fault : List.copyOf(active.get(slot)).reversed()) {
            undo(fault, slot);
        }
    }

    @Override
    public void repair() throws IOException, InterruptedException {
        for (int slot = 0; slot < active.size(); slot++) {
            repair(slot);
        }
    }
}
