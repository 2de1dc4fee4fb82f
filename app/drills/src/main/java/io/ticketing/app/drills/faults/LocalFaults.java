package io.ticketing.app.drills.faults;

import io.ticketing.app.drills.cluster.FaultyDisk;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.LocalNetwork;
import io.ticketing.app.drills.cluster.LocalNode;
import io.ticketing.app.drills.cluster.network.Impairment;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Injects faults into a local cluster. Use it from one thread at a time. */
public final class LocalFaults implements FaultInjector {
    private static final long END_SECONDS = 10;

    private final LocalCluster cluster;
    private final Transfer transfer;
    private final List<PlacedFault> active = new ArrayList<>();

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
    }

    @Override
    public Injection inject(PlacedFault fault, int leaderSlot) throws IOException {
        return Injection.of(fault, begin(fault), leaderSlot);
    }

    /** Injects the fault, and returns the instant at which it began. */
    public long begin(PlacedFault placed) throws IOException {
        LocalNode node = cluster.node(placed.slot());
        long atNanos = System.nanoTime();
        switch (placed.fault()) {
            case TRANSFER -> atNanos = transfer.from(node.slot());
            case SIGTERM -> node.stop();
            case SIGKILL -> node.kill();
            case PAUSE -> node.pause();
            case CUT, CUT_PEERS, CUT_SENDING, CUT_HEARING, CUT_CLIENTS, CUT_LINK, SLOW_NETWORK ->
                network().impair(impairments(placed));
            case SLOW_DISK -> disk(node).delayFlushes(FaultyDisk.SLOW_FLUSH);
            case FULL_DISK -> disk(node).setFull(true);
            case BY_HAND -> throw new IOException("The fault by-hand cannot be injected automatically.");
        }
        if (placed.fault().isUndone()) {
            active.add(placed);
        }
        return atNanos;
    }

    /** Returns the active faults, oldest first. */
    public List<PlacedFault> active() {
        return List.copyOf(active);
    }

    private static List<Impairment> impairments(PlacedFault placed) {
        int slot = placed.slot();
        Impairment sending = new Impairment.Sending(slot);
        Impairment receiving = new Impairment.Receiving(slot);
        Impairment clients = new Impairment.Clients(slot);
        return switch (placed.fault()) {
            case CUT -> List.of(sending, receiving, clients);
            case CUT_PEERS -> List.of(sending, receiving);
            case CUT_SENDING -> List.of(sending);
            case CUT_HEARING -> List.of(receiving);
            case CUT_CLIENTS -> List.of(clients);
            case CUT_LINK -> List.of(new Impairment.Link(placed.link().orElseThrow()));
            case SLOW_NETWORK ->
                List.of(new Impairment.Delay(slot, placed.delay().orElseThrow()));
            case TRANSFER, SIGTERM, SIGKILL, PAUSE, SLOW_DISK, FULL_DISK, BY_HAND -> List.of();
        };
    }

    private LocalNetwork network() throws IOException {
        return cluster.network()
                .orElseThrow(() -> new IOException("This cluster was started without a network that can be cut."));
    }

    private static FaultyDisk disk(LocalNode node) throws IOException {
        return node.disk()
                .orElseThrow(() -> new IOException("This node was started without a disk that can be made to fail."));
    }

    /** Undoes one fault, if it is active. If the fault stopped the node, the node is restarted. */
    public void undo(PlacedFault fault) throws IOException, InterruptedException {
        undoAll(fault::coincidesWith);
    }

    /** Undoes all faults of this node, including its cut links. */
    public void repair(int slot) throws IOException, InterruptedException {
        undoAll(fault -> fault.hits(slot));
    }

    @Override
    public void repair() throws IOException, InterruptedException {
        undoAll(_ -> true);
    }

    private void undoAll(Predicate<PlacedFault> which) throws IOException, InterruptedException {
        // Undo in the reverse order of the kinds, so that the disk works and the process is resumed before we wait for
        // its exit and restart it.
        for (PlacedFault placed : active.stream()
                .filter(which)
                .sorted(Comparator.comparing(PlacedFault::fault).reversed())
                .toList()) {
            active.remove(placed);
            end(placed);
        }
    }

    private void end(PlacedFault placed) throws IOException, InterruptedException {
        LocalNode node = cluster.node(placed.slot());
        switch (placed.fault()) {
            case SIGTERM, SIGKILL -> {
                var _ = node.awaitExit(END_SECONDS);
                node.start();
            }
            case PAUSE -> node.resume();
            case CUT, CUT_PEERS, CUT_SENDING, CUT_HEARING, CUT_CLIENTS, CUT_LINK, SLOW_NETWORK ->
                network().mend(impairments(placed));
            case SLOW_DISK -> disk(node).delayFlushes(Duration.ZERO);
            case FULL_DISK -> {
                disk(node).setFull(false);
                node.start();
            }
            case TRANSFER, BY_HAND -> {}
        }
    }
}
