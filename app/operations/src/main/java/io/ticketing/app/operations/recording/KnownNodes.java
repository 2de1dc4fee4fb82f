package io.ticketing.app.operations.recording;

import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.SignalEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Accumulates the updates received from all nodes (keys, statistics and connection changes) into the nodes' current
 * state. This class is not thread-safe.
 */
public final class KnownNodes {
    private final Map<HostPort, KnownNode> nodes = new LinkedHashMap<>();
    private LeadershipReports leadership = new LeadershipReports();

    public void accept(HostPort node, Signal signal) {
        KnownNode known = known(node);
        known.accept(signal);
        if (known.isOfCluster()) {
            leadership.accept(node, signal);
        }
    }

    private KnownNode known(HostPort node) {
        return nodes.computeIfAbsent(node, _ -> new KnownNode());
    }

    /** Forgets the keys of a node that has stopped reporting keys, so that they are not mistaken for current keys. */
    void forgetKeys(HostPort node) {
        KnownNode known = nodes.get(node);
        if (known != null) {
            known.forgetKeys();
        }
    }

    void clear() {
        nodes.clear();
        leadership = new LeadershipReports();
    }

    /**
     * Returns recording entries, all with this timestamp, that recreate the current state when they are replayed: first
     * the earlier leader changes and checksum mismatches between nodes, then each node's state, and then the keys. The
     * keys come last because the console ignores a cluster's keys until it knows the leader.
     */
    public List<SignalEntry> entries(long atNanos) {
        List<SignalEntry> entries = new ArrayList<>();
        List<LeadershipReports.StatisticsReport> before = leadership.reports();
        if (!before.isEmpty()) {
            nodes.forEach((address, node) -> add(entries, atNanos, address, node.welcome()));
        }
        before.forEach(told -> entries.add(new SignalEntry(atNanos, told.node(), told.signal())));
        nodes.keySet().stream()
                .sorted(Comparator.comparing(leadership::isLatestLeader))
                .forEach(address -> known(address)
                        .signals()
                        .forEach(signal -> entries.add(new SignalEntry(atNanos, address, signal))));
        nodes.forEach((address, node) -> {
            if (node.isOfCluster()) {
                add(entries, atNanos, address, node.snapshot());
            }
        });
        return entries;
    }

    private static void add(List<SignalEntry> entries, long atNanos, HostPort node, Optional<Signal> signal) {
        signal.ifPresent(there -> entries.add(new SignalEntry(atNanos, node, there)));
    }
}
