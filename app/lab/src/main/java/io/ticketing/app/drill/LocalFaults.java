package io.ticketing.app.drill;

import io.ticketing.app.localcluster.LocalCluster;
import io.ticketing.app.localcluster.LocalNetwork;
import io.ticketing.app.localcluster.LocalNode;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Faults of a cluster of processes on this machine. Used by one thread. */
public final class LocalFaults implements FaultInjector {
    private final LocalCluster cluster;
    private final Transfer transfer;
    private @Nullable LocalNode hit;
    private @Nullable LocalNode paused;

    /** Hands leadership over. */
    @FunctionalInterface
    public interface Transfer {
        /**
         * Away from the node at this slot. Returns the instant at which the cluster was asked.
         *
         * @throws IOException with a sentence for people, if it was not done
         */
        long from(int leaderSlot) throws IOException;
    }

    /** On this cluster. */
    public LocalFaults(LocalCluster cluster, Transfer transfer) {
        this.cluster = cluster;
        this.transfer = transfer;
    }

    @Override
    public Injection inject(Fault fault, int leaderSlot) throws IOException {
        hit = cluster.node(leaderSlot);
        return new Injection(fault, leaderSlot, begin(fault, hit));
    }

    private long begin(Fault fault, LocalNode node) throws IOException {
        long atNanos = System.nanoTime();
        switch (fault) {
            case TRANSFER -> atNanos = transfer.from(node.slot());
            case SIGTERM -> node.stop();
            case SIGKILL -> node.kill();
            case PAUSE -> {
                node.pause();
                paused = node;
            }
            case CUT -> {
                network().cutFromPeers(node.slot());
                network().cutFromClients(node.slot());
            }
            case CUT_PEERS -> network().cutFromPeers(node.slot());
            case CUT_SENDING -> network().cutSending(node.slot());
            case CUT_HEARING -> network().cutHearing(node.slot());
            case CUT_CLIENTS -> network().cutFromClients(node.slot());
            case BY_HAND -> throw new IOException("What is done by hand is not done here.");
        }
        return atNanos;
    }

    private LocalNetwork network() throws IOException {
        return cluster.network().orElseThrow(() -> new IOException("This cluster's network is not one to cut."));
    }

    @Override
    public void repair() throws IOException {
        cluster.network().ifPresent(LocalNetwork::heal);
        if (paused != null) {
            paused.resume();
        }
        if (hit != null) {
            hit.start();
        }
    }
}
